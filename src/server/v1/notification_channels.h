#pragma once

#include <cstdint>

#include "identity/accounts/identity.h"
#include "platform/http_server/server.h"
#include "platform/runtime/worker_pool.h"
#include "server/common/answers.h"
#include "server/middleware/route.h"

// How somebody wants to be told, besides by mail, of what their watch jobs did:
// docs/guide/notifications.md.

namespace chepiao {
class own_channels;
}

namespace chepiao::api::v1 {

struct notification_channels {
  enum class what : std::uint8_t { list, add, remove, test };
  what asked{};
  identity const& people;
  own_channels& channels;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

route_table channel_routes(identity&, own_channels&, worker_pool& readers);

}  // namespace chepiao::api::v1
