#include "platform/text/json_fields.h"

#include <algorithm>

#include "platform/text/json_text.h"
#include "platform/text/utf8.h"

namespace chepiao::api {

result<json_fields> json_fields::of(boost::json::value const& value, std::string path) {
  if (auto const* object = value.if_object()) {
    return json_fields{*object, std::move(path)};
  }
  return refuse(refusal_code::invalid_field, std::move(path));
}

result<void> json_fields::only(std::initializer_list<std::string_view> known) const {
  for (auto const& entry : object_) {
    if (std::ranges::find(known, std::string_view{entry.key()}) == known.end()) {
      auto const shown = utf8_prefix(entry.key(), 64);
      return refuse(refusal_code::invalid_field, path_of(shown));
    }
  }
  return {};
}

result<std::string_view> json_fields::text(std::string_view name, std::size_t bytes_max) const {
  auto const* value = object_.if_contains(name);
  auto const* text = value == nullptr ? nullptr : value->if_string();
  if (text == nullptr || text->empty() || text->size() > bytes_max) {
    return refuse(refusal_code::invalid_field, path_of(name));
  }
  return std::string_view{*text};
}

result<std::int64_t> json_fields::number(std::string_view name,
                                         std::int64_t least,
                                         std::int64_t most) const {
  auto const* value = object_.if_contains(name);
  auto const* number = value == nullptr ? nullptr : value->if_int64();
  if (number == nullptr || *number < least || *number > most) {
    return refuse(refusal_code::invalid_field, path_of(name));
  }
  return *number;
}

result<bool> json_fields::flag(std::string_view name) const {
  auto const* value = object_.if_contains(name);
  auto const* flag = value == nullptr ? nullptr : value->if_bool();
  if (flag == nullptr) {
    return refuse(refusal_code::invalid_field, path_of(name));
  }
  return *flag;
}

result<boost::json::array const*> json_fields::list(std::string_view name,
                                                    std::size_t size_min,
                                                    std::size_t size_max) const {
  auto const* value = object_.if_contains(name);
  auto const* list = value == nullptr ? nullptr : value->if_array();
  if (list == nullptr || list->size() < size_min || list->size() > size_max) {
    return refuse(refusal_code::invalid_field, path_of(name));
  }
  return list;
}

std::string path_in(std::string list, std::size_t index) {
  list += '[';
  append_number(list, index);
  list += ']';
  return list;
}

std::string json_fields::path_of(std::string_view name) const {
  return path_.empty() ? std::string{name} : (path_ + '.').append(name);
}

}  // namespace chepiao::api
