#pragma once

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

}  // namespace chepiao::api
