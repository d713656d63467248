#pragma once

#include <functional>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "server/middleware/route.h"

namespace chepiao::api {

struct agency_cloud;

// The erasure of a whole account, which also covers what the shop keeps about it.
struct account_eraser {
  std::function<result<void>(account_id)> check;    // blocks
  std::function<void(account_id, reply_to)> erase;  // responds
};

// The route that deletes an agency user.
route_table member_removal_routes(agency_cloud&, account_eraser);

}  // namespace chepiao::api
