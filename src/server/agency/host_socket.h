#pragma once

#include <memory>

#include "agency/service/talk_places.h"
#include "platform/http_server/server.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::api::cloud {

// GET /api/v1/host/sessions/{name}/socket, of a signed-in user: a WebSocket. Each message is the
// body of one more request to .../commands, each answer that of its response; so whoever has signed
// out, or may not any more, is refused at the next message.
struct type_over_socket {
  agency_cloud& all;
  std::shared_ptr<talk_places> places = std::make_shared<talk_places>();
  void operator()(http::request const&, std::unique_ptr<http::responder>) const;
};

}  // namespace chepiao::api::cloud
