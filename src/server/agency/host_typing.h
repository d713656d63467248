#pragma once

#include <memory>

#include "platform/http_server/server.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::api::cloud {

// POST /api/v1/agent/host/commands, of a terminal
struct type_as_terminal {
  agency_cloud& all;
  void operator()(http::request const&, std::unique_ptr<http::responder>) const;
};

// POST /api/v1/host/sessions/{name}/commands, of a signed-in user
struct type_as_user {
  agency_cloud& all;
  void operator()(http::request const&, std::unique_ptr<http::responder>) const;
};

}  // namespace chepiao::api::cloud
