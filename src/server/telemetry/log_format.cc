#include "server/telemetry/log_format.h"

#include <chrono>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <spdlog/formatter.h>

#include "platform/text/hex.h"
#include "platform/text/json_text.h"

namespace chepiao::telemetry {
namespace {

thread_local log_scope const* innermost_scope = nullptr;

std::string utc_text(spdlog::log_clock::time_point time) {
  auto const whole = std::chrono::floor<std::chrono::seconds>(time);
  return fmt::format("{:%Y-%m-%dT%H:%M:%S}.{:03}Z",
                     fmt::gmtime(spdlog::log_clock::to_time_t(whole)),
                     std::chrono::floor<std::chrono::milliseconds>(time - whole).count());
}

void append_field(std::string& out, std::string_view name, std::string_view value) {
  fmt::format_to(std::back_inserter(out), R"(,"{}":)", name);
  api::append_quoted(out, value);
}

void append_request(std::string& out, span const& request) {
  append_field(out, "method", request.method);
  append_field(out, "route", request.route);
  fmt::format_to(std::back_inserter(out), R"(,"status":{},"duration_ms":{:.3f})", request.status,
                 std::chrono::duration<double, std::milli>{request.duration}.count());
  if (!request.error_code.empty()) {
    append_field(out, "code", request.error_code);
  }
}

std::string json_line(spdlog::details::log_msg const& record) {
  auto out = fmt::format(R"({{"time":"{}","level":"{}")", utc_text(record.time),
                         spdlog::level::to_string_view(record.level));
  append_field(out, "message", {record.payload.data(), record.payload.size()});
  if (auto const* const scope = log_scope::current()) {
    append_field(out, "trace_id", to_hex(scope->context().trace));
    append_field(out, "span_id", to_hex(scope->context().span));
    if (scope->finished() != nullptr) {
      append_request(out, *scope->finished());
    }
  }
  out += "}\n";
  return out;
}

std::string text_line(spdlog::details::log_msg const& record) {
  auto const* const scope = log_scope::current();
  return fmt::format("{} {} {}{}{}\n", utc_text(record.time),
                     spdlog::level::to_string_view(record.level), record.payload,
                     scope != nullptr ? " trace_id=" : "",
                     scope != nullptr ? to_hex(scope->context().trace) : "");
}

class line_formatter final : public spdlog::formatter {
 public:
  explicit line_formatter(log_format kind) : kind_{kind} {}

  void format(spdlog::details::log_msg const& record, spdlog::memory_buf_t& out) override {
    auto const line = kind_ == log_format::json ? json_line(record) : text_line(record);
    out.append(line.data(), line.data() + line.size());
  }
  std::unique_ptr<spdlog::formatter> clone() const override { return log_formatter(kind_); }

 private:
  log_format kind_;
};

}  // namespace

std::unique_ptr<spdlog::formatter> log_formatter(log_format kind) {
  return std::make_unique<line_formatter>(kind);
}

log_scope::log_scope(trace_context const& context, span const* finished)
    : context_{context}, finished_{finished}, outer_{std::exchange(innermost_scope, this)} {}

log_scope::~log_scope() {
  innermost_scope = outer_;
}

log_scope const* log_scope::current() {
  return innermost_scope;
}

}  // namespace chepiao::telemetry
