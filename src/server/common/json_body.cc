#include "server/common/json_body.h"

#include <algorithm>
#include <vector>

#include "platform/text/ascii.h"

namespace chepiao::api {
namespace {

namespace json = boost::json;

bool is_json(http::request const& request) {
  auto const type = request.header("content-type").value_or("");
  auto const essence = type.substr(0, type.find(';'));
  return equals_ignoring_case(trim_end(essence, kSpaceOrTab), "application/json");
}

bool is_plain(char c) {
  return (c >= ' ' && c != '"' && c != '\\' && c != '\x7F') || c < 0;
}

void append_canonical(std::string& out, json::string_view text) {
  if (std::ranges::all_of(text, is_plain)) {
    out += '"';
    out += std::string_view{text};
    out += '"';
  } else {
    out += json::serialize(text);
  }
}

void append_canonical(std::string& out, json::value const& value);

void append_canonical(std::string& out, json::object const& object) {
  auto keys = std::vector<std::string_view>{};
  keys.reserve(object.size());
  for (auto const& entry : object) {
    keys.emplace_back(entry.key());
  }
  std::ranges::sort(keys);
  out += '{';
  for (auto const key : keys) {
    if (out.back() != '{') {
      out += ',';
    }
    append_canonical(out, json::string_view{key});
    out += ':';
    append_canonical(out, object.at(key));
  }
  out += '}';
}

void append_canonical(std::string& out, json::array const& list) {
  out += '[';
  for (auto const& element : list) {
    if (&element != list.data()) {
      out += ',';
    }
    append_canonical(out, element);
  }
  out += ']';
}

void append_canonical(std::string& out, json::value const& value) {
  if (auto const* object = value.if_object()) {
    append_canonical(out, *object);
  } else if (auto const* list = value.if_array()) {
    append_canonical(out, *list);
  } else if (auto const* text = value.if_string()) {
    append_canonical(out, json::string_view{*text});
  } else {
    out += json::serialize(value);
  }
}

template <typename Value>
std::string canonical(Value const& value) {
  constexpr auto kUsualSize = std::size_t{256};
  auto out = std::string{};
  out.reserve(kUsualSize);
  append_canonical(out, value);
  return out;
}

}  // namespace

result<json::object> parse_body(http::request const& request, json_memory& memory) {
  if (!is_json(request)) {
    return refuse(refusal_code::unsupported_media_type);
  }
  auto value = parse_strictly(request.body, kJsonDepthMax, memory);
  if (!value) {
    return refuse(refusal_code::malformed_json);
  }
  if (!value->is_object()) {
    return refuse(refusal_code::invalid_field, "body");
  }
  return std::move(value->as_object());
}

std::string canonical_text(json::value const& value) {
  return canonical(value);
}
std::string canonical_text(json::object const& object) {
  return canonical(object);
}
std::string canonical_text(json::array const& list) {
  return canonical(list);
}

}  // namespace chepiao::api
