#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

#include "identity/accounts/identity.h"

namespace chepiao {

// As the API names it; empty for none.
std::string_view document_type_name(document_type);

// A document number in the form that is compared and stored: upper-case ASCII without spaces or
// dashes, however it was typed.
std::string normal_number(std::string_view);

// The reason, from field_reasons.h, why a normal number does not fit its document; null when it
// fits. A resident's card also needs the check character of GB 11643 and a real birth date from
// 1800 to `today`.
refusal_row const* number_fault(document_type,
                                std::string_view normal,
                                std::chrono::sys_days today);

// The birth date that a resident's card bears; nothing for other documents. The number must fit.
std::optional<std::chrono::year_month_day> birth_date_in(document_type, std::string_view normal);

// In whole years, which are full on the birthday; who was born on 29 February has it on 1 March
// where there is none.
int age_on(std::chrono::year_month_day born, std::chrono::sys_days day);

// The number with all but its ends starred out: "1101***********02X", "E1*****78".
std::string masked(std::string_view normal);

}  // namespace chepiao
