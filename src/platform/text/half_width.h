#pragma once

#include <string>
#include <string_view>

namespace chepiao {

// The text with full-width letters, digits and punctuation as ASCII ("Ｇ１" is "G1"). Unicode
// spaces become ' ', dashes '-', "。" '.' and "、" ','; zero-width characters are removed.
// Everything else, malformed UTF-8 included, is unchanged.
std::string half_width(std::string_view);

}  // namespace chepiao
