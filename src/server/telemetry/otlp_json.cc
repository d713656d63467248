#include "server/telemetry/otlp_json.h"

#include <iterator>
#include <string_view>

#include <fmt/format.h>

#include "platform/text/hex.h"
#include "platform/text/json_text.h"

// OTLP differs from protobuf's usual JSON: ids are hex, not base64, and enums must be numbers.

namespace chepiao::telemetry {
namespace {

constexpr auto kSpanKindServer = 2;
constexpr auto kStatusCodeError = 2;

std::string text_attribute(std::string_view key, std::string_view value) {
  auto out = fmt::format(R"({{"key":"{}","value":{{"stringValue":)", key);
  api::append_quoted(out, value);
  out += "}}";
  return out;
}

void append_span(std::string& out, span const& each) {
  auto const to = std::back_inserter(out);
  auto const start = std::chrono::nanoseconds{each.start.time_since_epoch()};
  auto const has_failed = each.status >= 500;  // a 4xx is the client's error, not this span's
  fmt::format_to(to, R"({{"traceId":"{}","spanId":"{}",)", to_hex(each.context.trace),
                 to_hex(each.context.span));
  if (each.parent != span_id{}) {
    fmt::format_to(to, R"("parentSpanId":"{}",)", to_hex(each.parent));
  }
  out += R"("name":)";
  api::append_quoted(out, fmt::format("{} {}", each.method, each.route));
  fmt::format_to(to, R"(,"kind":{},"startTimeUnixNano":"{}","endTimeUnixNano":"{}",)",
                 kSpanKindServer, start.count(), (start + each.duration).count());
  fmt::format_to(to, R"("attributes":[{},{},)", text_attribute("http.request.method", each.method),
                 text_attribute("http.route", each.route));
  fmt::format_to(to, R"({{"key":"http.response.status_code","value":{{"intValue":"{}"}}}})",
                 each.status);
  if (!each.error_code.empty()) {
    fmt::format_to(to, ",{}", text_attribute("chepiao.error.code", each.error_code));
  }
  if (has_failed) {
    fmt::format_to(to, R"(,{}],"status":{{"code":{}}}}})",
                   text_attribute("error.type", std::to_string(each.status)), kStatusCodeError);
  } else {
    out += "]}";
  }
}

}  // namespace

std::string otlp_request(otlp_resource const& resource, std::span<span const> spans) {
  auto out = fmt::format(R"({{"resourceSpans":[{{"resource":{{"attributes":[{},{},{}]}},)",
                         text_attribute("service.name", "chepiao"),
                         text_attribute("service.version", resource.version),
                         text_attribute("service.instance.id", resource.instance));
  out += R"("scopeSpans":[{"scope":{"name":"chepiao"},"spans":[)";
  for (auto const& each : spans) {
    if (&each != spans.data()) {
      out += ',';
    }
    append_span(out, each);
  }
  out += "]}]}]}";
  return out;
}

}  // namespace chepiao::telemetry
