#include "retail/payment/json_parts.h"

#include <utility>

namespace chepiao::payment {

std::optional<boost::json::object> object_of(std::string_view text) {
  auto failed = boost::json::error_code{};
  auto value = boost::json::parse({text.data(), text.size()}, failed);
  if (failed || !value.is_object()) {
    return std::nullopt;
  }
  return std::move(value.get_object());
}

std::string_view text_in(boost::json::object const& object, std::string_view key) {
  auto const* const found = object.if_contains({key.data(), key.size()});
  auto const* const text = found == nullptr ? nullptr : found->if_string();
  return text == nullptr ? std::string_view{} : std::string_view{text->data(), text->size()};
}

std::optional<std::int64_t> number_in(boost::json::object const& object, std::string_view key) {
  auto const* const found = object.if_contains({key.data(), key.size()});
  auto const* const number = found == nullptr ? nullptr : found->if_int64();
  return number == nullptr ? std::nullopt : std::optional{*number};
}

boost::json::object const& object_in(boost::json::object const& object, std::string_view key) {
  static auto const kNone = boost::json::object{};
  auto const* const found = object.if_contains({key.data(), key.size()});
  auto const* const inner = found == nullptr ? nullptr : found->if_object();
  return inner == nullptr ? kNone : *inner;
}

boost::json::array const& list_in(boost::json::object const& object, std::string_view key) {
  static auto const kNone = boost::json::array{};
  auto const* const found = object.if_contains({key.data(), key.size()});
  auto const* const inner = found == nullptr ? nullptr : found->if_array();
  return inner == nullptr ? kNone : *inner;
}

}  // namespace chepiao::payment
