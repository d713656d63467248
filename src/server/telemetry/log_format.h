#pragma once

#include <cstdint>
#include <memory>

#include "server/telemetry/span.h"

namespace spdlog {
class formatter;
}

namespace chepiao::telemetry {

enum class log_format : std::uint8_t { text, json };

// Formats a log record as one line: UTC time, level, message and, inside a log_scope, the trace.
// A JSON line is valid whatever the message holds. For synchronous loggers only.
std::unique_ptr<spdlog::formatter> log_formatter(log_format);

// Adds the ids of a trace to what this thread logs while the scope exists.
class log_scope {
 public:
  // `finished` adds the fields of a request to JSON lines; it outlives the scope.
  explicit log_scope(trace_context const& context, span const* finished = nullptr);
  ~log_scope();
  log_scope(log_scope const&) = delete;
  log_scope& operator=(log_scope const&) = delete;

  static log_scope const* current();  // null outside of any
  trace_context const& context() const { return context_; }
  span const* finished() const { return finished_; }

 private:
  trace_context context_;
  span const* finished_;
  log_scope const* outer_;
};

}  // namespace chepiao::telemetry
