#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <boost/json.hpp>

#include "platform/base/instant.h"

namespace chepiao::agent {

// A task as the server gives it.
struct handed_task {
  std::string id;    // "T17"
  std::string type;  // "book_pnr"
  std::string lease;
  bool only_look = false;  // somebody may have done it: change nothing
  boost::json::object params = {};
};

// Nothing for what is no task.
std::optional<handed_task> task_in(boost::json::value const&);
boost::json::object as_json(handed_task const&);

}  // namespace chepiao::agent
