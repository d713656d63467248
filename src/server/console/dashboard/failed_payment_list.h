#pragma once

#include "server/console/dashboard/dashboard_routes.h"

namespace chepiao::api::admin {

// Handler of the list of payments that ended without money, and of those that the server cannot
// check with their provider.
struct list_failed_payments {
  dashboard_dependencies deps;
  void operator()(http::request const&, reply_to) const;
};

}  // namespace chepiao::api::admin
