#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "server/contract/operation.h"

namespace chepiao::api {

// The operation of an audit entry, and the values of its route's placeholders.
struct logged_request {
  contract::operation const* operation;
  std::vector<std::string> captures;
};

// From "METHOD PATH". Nothing if the contract has no such route.
std::optional<logged_request> parse_logged_request(std::string_view what);

}  // namespace chepiao::api
