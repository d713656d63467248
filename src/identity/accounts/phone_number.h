#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/i18n/operator_country.h"

namespace chepiao {

// A phone number in the form that is compared and stored: E.164, "+8613800138000". Separators and
// the width of digits do not matter, 00 stands for +, and a trunk prefix as in "+44 (0)20" is
// dropped. A number without a country code is read as it is dialled in `country`; in China, only a
// mobile number may come so. Refuses, naming `phone` and the reason, a number that cannot exist.
result<std::string> normal_phone(std::string_view typed,
                                 std::string_view country = operator_country());

// The country of an E.164 number. Empty if it is unknown, or if the number is of a kind that takes
// no text messages or costs extra.
std::string country_of_mobile(std::string_view number);

// Every E.164 number that the text may stand for in a search. A number without a country code may
// be of any country. Empty for text that is no phone number.
std::vector<std::string> possible_phones(std::string_view typed);

}  // namespace chepiao
