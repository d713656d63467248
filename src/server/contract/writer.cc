#include "server/contract/writer.h"

#include <cmath>

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include "platform/text/json_text.h"

namespace chepiao::api::contract {

void writer::write(text const& value) {
  append_quoted(out_, value);
}

void writer::write(integer value) {
  if (!value.is_signed()) return append_number(out_, value.as<std::uint64_t>());
  append_number(out_, value.as<std::int64_t>());
}

void writer::write(double value) {
  out_ += std::isfinite(value) ? fmt::to_string(value) : "null";
}

void writer::write(bool value) {
  out_ += json_bool(value);
}

void writer::write(timestamp const& value) {
  if (value.offset) return append_time(out_, value.at, *value.offset);
  append_quoted(out_, to_rfc3339_utc(value.at));
}

void writer::write(service_day value) {
  append_quoted(out_, to_text(value));
}

void writer::write(rendered_json const& value) {
  out_ += value.json;
}

void writer::write(boost::json::value const& value) {
  out_ += boost::json::serialize(value);
}

void writer::write(boost::json::object const& value) {
  out_ += boost::json::serialize(value);
}

void writer::separate() {
  if (out_.back() != '{' && out_.back() != '[') out_ += ',';
}

void writer::key(std::string_view name) {
  separate();
  append_quoted(out_, name);
  out_ += ':';
}

}  // namespace chepiao::api::contract
