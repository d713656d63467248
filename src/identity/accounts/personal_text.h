#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "identity/accounts/field_reasons.h"
#include "platform/text/json_fields.h"

namespace chepiao::api {

// A personal field of a request body, as typed. Only the body's size bounds it here: the check of
// the field counts characters and gives its own reason.
inline result<std::string_view> personal_text(json_fields const& fields, std::string_view name) {
  if (auto const text = fields.text(name, std::string_view::npos)) {
    return *text;
  }
  return refuse_field(field_reason::text_missing, fields.path_of(name));
}

// The same for a field that the contract's reader left unchecked.
inline result<std::string_view> personal_text(std::optional<boost::json::value> const& value,
                                              std::string_view name) {
  if (value && value->is_string() && !value->get_string().empty()) {
    return std::string_view{value->get_string()};
  }
  return refuse_field(field_reason::text_missing, std::string{name});
}

}  // namespace chepiao::api
