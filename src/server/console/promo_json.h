#pragma once

#include <string>

#include "platform/base/result.h"
#include "platform/text/json_fields.h"
#include "sales/command/reply.h"

// Promo codes in the staff API.

namespace chepiao::api::admin {

// Reads the fields of PromoTerms, whose amounts are in `money`. The engine checks how they fit
// together. Refusal: invalid_field.
result<promo_terms> read_promo_terms(json_fields const&, currency money);

void append_promo_code(std::string&, promo_code_view const&, instant now);

}  // namespace chepiao::api::admin
