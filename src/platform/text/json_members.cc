#include "platform/text/json_members.h"

#include <utility>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

namespace chepiao {
namespace {

boost::json::array const& array_or_empty(boost::json::value const* value) {
  static auto const kEmpty = boost::json::array{};
  return value != nullptr && value->is_array() ? value->get_array() : kEmpty;
}

}  // namespace

std::optional<boost::json::object> parse_object(std::string_view text) {
  auto error = boost::json::error_code{};
  auto value = boost::json::parse(text, error);
  if (error || !value.is_object()) {
    return std::nullopt;
  }
  return std::move(value.get_object());
}

std::string_view string_at(boost::json::object const& object, std::string_view key) {
  auto const* const found = object.if_contains(key);
  return found != nullptr && found->is_string() ? std::string_view{found->get_string()} : "";
}

std::optional<std::int64_t> int64_at(boost::json::object const& object, std::string_view key) {
  auto const* const found = object.if_contains(key);
  return found != nullptr && found->is_int64() ? std::optional{found->get_int64()} : std::nullopt;
}

bool bool_at(boost::json::object const& object, std::string_view key) {
  auto const* const found = object.if_contains(key);
  return found != nullptr && found->is_bool() && found->get_bool();
}

boost::json::object const& object_at(boost::json::object const& object, std::string_view key) {
  static auto const kEmpty = boost::json::object{};
  auto const* const found = object.if_contains(key);
  return found != nullptr && found->is_object() ? found->get_object() : kEmpty;
}

boost::json::array const& array_at(boost::json::object const& object, std::string_view key) {
  return array_or_empty(object.if_contains(key));
}

boost::json::value const* member_at(boost::json::value const& value, std::string_view key) {
  return value.is_object() ? value.get_object().if_contains(key) : nullptr;
}

boost::json::array const& array_at(boost::json::value const& value, std::string_view key) {
  return array_or_empty(member_at(value, key));
}

std::string stringified_at(boost::json::value const& value, std::string_view key) {
  auto const* const found = member_at(value, key);
  if (found == nullptr || found->is_null()) {
    return {};
  }
  return found->is_string() ? std::string{found->get_string()} : boost::json::serialize(*found);
}

}  // namespace chepiao
