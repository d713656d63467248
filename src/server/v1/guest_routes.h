#pragma once

#include "server/common/order_text.h"
#include "server/middleware/abuse_filter.h"
#include "server/middleware/route.h"
#include "server/v1/guest_scope.h"

// Routes of guest checkout: starting one, opening a link, and sending a lost link again.

namespace chepiao::api::v1 {

struct guest_dependencies {
  guest_scope scope;
  abuse_filter& abuse;
  order_text renderer;
};
route_table guest_routes(guest_dependencies const&);

}  // namespace chepiao::api::v1
