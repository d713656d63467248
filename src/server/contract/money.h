#pragma once

#include "contract/schemas/Money.h"
#include "platform/base/currency_digits.h"
#include "platform/base/money.h"

namespace chepiao::api::contract {

// An amount as the API shows it. The usual exponent is left out.
inline Money money(minor_units amount, currency const& unit) {
  auto const digits = minor_digits(unit);
  return {
      .amount = count(amount), .currency = unit.text(), .exponent = only_if(digits != 2, digits)};
}

}  // namespace chepiao::api::contract
