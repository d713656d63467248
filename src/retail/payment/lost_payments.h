#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "platform/journal/journal.h"
#include "retail/payment/cashier.h"

// The search for payments and refunds that a provider made and that restored data does not know.

namespace chepiao::payment {

struct lost_line : bill_line {
  service_day day;        // of the provider's calendar
  bool is_begun = false;  // the journal has this payment, but not as paid
};

struct lost_payments {
  brand by{};
  service_day first;
  service_day last;
  std::vector<lost_line> lines = {};
  std::optional<service_day> unread_from = {};  // this day and the later ones were not read
  std::string why_unread = {};
};

struct lost_payment_search {
  journal::log& sales;
  std::set<payment_id> paid_top_ups;
  instant from;   // the data ends here
  instant until;  // the old server had stopped by then
  instant now;
  milliseconds timeout;  // for all calls together
};

// How long before `from` the search may need to know of a payment.
inline constexpr auto kLostPaymentsLookBack = std::chrono::hours{26};

// One result for each provider in use. It only reads their bills, all at the same time, and gives
// up on a provider at its first failure. A call may still be under way when it returns. Throws what
// reading the journal throws.
std::vector<lost_payments> find_lost_payments(providers const&, lost_payment_search const&);

}  // namespace chepiao::payment
