#include "catalog/timetable/display_name.h"

#include <cstdint>

#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/unistr.h>

#include "platform/base/check.h"

namespace chepiao {

std::string display_name(std::string_view name) {
  auto const written = icu::UnicodeString::fromUTF8(name);
  auto spaced = icu::UnicodeString{};
  auto after_gap = false;
  for (auto i = std::int32_t{0}; i < written.length(); i = written.moveIndex32(i, 1)) {
    auto const point = written.char32At(i);
    auto const is_gap = u_isUWhiteSpace(point) || u_charType(point) == U_CONTROL_CHAR;
    if (!is_gap) {
      if (after_gap && !spaced.isEmpty()) {
        spaced.append(u' ');
      }
      spaced.append(point);
    }
    after_gap = is_gap;
  }
  auto status = U_ZERO_ERROR;
  auto const* const composer = icu::Normalizer2::getNFCInstance(status);
  CHECK(U_SUCCESS(status));
  auto out = std::string{};
  return composer->normalize(spaced, status).toUTF8String(out);
}

}  // namespace chepiao
