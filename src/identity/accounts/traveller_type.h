#pragma once

#include <string_view>

#include "identity/accounts/identity.h"
#include "platform/base/service_day.h"

// A traveller's passenger type. Ages are checked here, because the engine has no dates of birth.

namespace chepiao {

struct catalog_snapshot;

// The code of the built-in type, or of the operator's own.
std::string_view type_code_of(traveller const&);

// Whether the age on that day fits the type, and a lap. A document without a date of birth passes.
// The number must be in normal form. Refusal: age_does_not_fit, for "type" or "on_lap".
result<void> check_traveller_age(catalog_snapshot const&,
                                 traveller const&,
                                 bool on_lap,
                                 service_day);

}  // namespace chepiao
