#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/text/text.h"

namespace chepiao::offices {

// Printable, and of a length between these, in characters? Refusal: invalid_field.
inline result<void> check_text(std::string_view text,
                               std::size_t least,
                               std::size_t most,
                               std::string_view field) {
  auto const length = printable_length(text);
  return length && least <= *length && *length <= most
             ? result<void>{}
             : refuse(refusal_code::invalid_field, std::string{field});
}

}  // namespace chepiao::offices
