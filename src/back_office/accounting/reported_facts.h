#pragma once

#include <functional>
#include <optional>

#include "back_office/reporting/payment_table.h"

namespace chepiao::accounting {

// By how much an event changed what a payment's reversals amount to.
struct reversal_change {
  minor_units withdrawn{};  // from the provider's account
  minor_units lost{};       // the same, less the refunds that they have made
};

// What the fold of the reports knows after it has applied an event, and the postings need too.
struct reported_facts {
  std::function<payment_method(order_id)> method_of;
  std::function<std::optional<payment_terms>(payment_id)> payment;
  std::function<reversal_change()> reversals;
};

}  // namespace chepiao::accounting
