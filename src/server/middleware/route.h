#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "platform/http_server/server.h"
#include "server/common/answers.h"
#include "server/contract/operation.h"

// An operation of the contract with its handler. middleware_chain turns it into an HTTP route.

namespace chepiao::api {

using contract::audit_mode;

// What the audit log keeps beside the request and response. Neither may return personal data.
struct audit_rule {
  // The current state of what a request refers to; empty if it does not exist. May block.
  std::function<std::string(http::request const&)> snapshot = {};
  // Describes a successful response. Logged in place of the second snapshot.
  std::string (*summary)(http::response const&) = nullptr;
};

// For a public route that has credentials of its own; see http::route::admit.
using body_admission = std::function<std::optional<http::response>(http::request const&)>;

struct route_row {
  contract::operation operation;
  http::handler handle;
  audit_rule audit = {};
  body_admission admit = {};
};

using route_table = std::vector<route_row>;
using reply_to = std::unique_ptr<http::responder>;

// The row as an HTTP route, without further middleware.
http::route plain_route(route_row);

// A responder that holds `kept` for as long as it lives.
reply_to keeping_alive(std::shared_ptr<void const> kept, reply_to);

}  // namespace chepiao::api
