#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace chepiao::telemetry {

using trace_id = std::array<std::byte, 16>;
using span_id = std::array<std::byte, 8>;

// The identity of a span, as in W3C Trace Context.
struct trace_context {
  trace_id trace{};
  span_id span{};
  bool is_sampled = false;
  friend bool operator==(trace_context const&, trace_context const&) = default;
};

// Reads a `traceparent` header. Nothing if it is invalid; the caller then starts a new trace.
std::optional<trace_context> parse_traceparent(std::string_view);

// "00-TRACE-SPAN-FLAGS"
std::string traceparent_of(trace_context const&);

// Whether a new trace is among the share `ratio` (0 to 1) that is recorded. Depends only on the id.
bool is_sampled_at(double ratio, trace_id const&);

}  // namespace chepiao::telemetry
