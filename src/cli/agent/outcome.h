#pragma once

#include <cstdint>
#include <string>

#include <boost/json.hpp>

namespace chepiao::agent {

// What came of a task.
struct outcome {
  enum class standing : std::uint8_t {
    done,
    failed,     // nothing was changed, and trying again makes no sense
    try_later,  // nothing was changed
    not_done,   // of a task where one only looks
    unknown,
    left,  // the agent ends before it knows; it looks when it starts again
  };
  standing is{};
  boost::json::value result = {};  // of a failure: its code, and what the host said
  std::string error = {};          // for people
  std::string pnr = {};            // made or used
  int tickets = 0;                 // issued
  std::string fare = {};           // what they cost
};

}  // namespace chepiao::agent
