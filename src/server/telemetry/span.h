#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "server/telemetry/trace_context.h"

namespace chepiao::telemetry {

// The record of one HTTP request on this node. It holds nothing that the client wrote, except ids.
struct span {
  trace_context context;
  span_id parent{};         // zero: the trace began here
  std::string_view method;  // this and the next belong to the request_tracer
  std::string_view route;   // the pattern, such as /api/v1/orders/{id}
  int status = 0;
  std::string error_code = {};  // of a refusal, such as sold_out
  std::chrono::system_clock::time_point start = {};
  std::chrono::nanoseconds duration{0};
};

}  // namespace chepiao::telemetry
