#pragma once

#include <string>

#include "platform/base/money.h"

namespace chepiao {

// Prices are in hundredths, but for those of a few currencies that have no smaller unit.
bool has_cents(currency const&);

// "553.00", "1200"
std::string amount_text(minor_units, currency const&);

}  // namespace chepiao
