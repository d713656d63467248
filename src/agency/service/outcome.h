#pragma once

#include <string>
#include <string_view>

#include <boost/json/value.hpp>

#include "agency/tasks/task_row.h"

namespace chepiao::api::cloud {

// How a task ended or stands, in the numbers that callers know.
struct outcome {
  int code = 0;
  std::string msg;
};

// What a terminal reported, as JSON; text that is none as a string.
boost::json::value result_in(std::string_view reported);

// `error`: what the terminal said went wrong. Of a task that takes its course: ok.
outcome outcome_of(bureau::task_row const&,
                   boost::json::value const& result,
                   std::string_view error);
// Of one that waits because there is no terminal that could begin it.
outcome nobody_online();

}  // namespace chepiao::api::cloud
