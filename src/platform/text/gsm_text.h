#pragma once

#include <string>
#include <string_view>

namespace chepiao {

// The text in the alphabet of GSM 03.38, in which a segment of an SMS holds 153 characters instead
// of 67. Typographic marks become plain ones, and letters lose the accents that it lacks; links
// stay as they are. A text that cannot be written so, such as a Chinese one, is returned unchanged.
// Throws std::runtime_error if ICU lacks its data.
std::string gsm_text(std::string_view);

}  // namespace chepiao
