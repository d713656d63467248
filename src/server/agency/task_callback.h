#pragma once

#include <cstdint>
#include <string>

#include <boost/json/object.hpp>

#include "server/agency/native.h"

namespace chepiao::api::cloud {

// Where the result of a task from /api/v1/tasks goes, and which API key signs it.
struct task_callback {
  std::string url{};  // empty: no callback
  std::uint64_t credential = 0;
};

// Reads `callback: {key_id, url?}` and removes it from the body, which leaves the task order. The
// key is one of the caller's, and `url` defaults to its callback address. Refusals: invalid_field,
// address_not_allowed.
result<task_callback> take_callback(asking const&, boost::json::object& body);

}  // namespace chepiao::api::cloud
