#pragma once

#include <vector>

#include "retail/payment/provider.h"
#include "retail/payment/till.h"

namespace chepiao::payment {

// The payments that top up agency users' balances. They use the same provider accounts as orders
// but are stored elsewhere, so a payment that the sales engine does not know is looked up here.
// Thread-safe.
class top_up_book {
 public:
  virtual ~top_up_book() = default;

  // These two read the disk, and throw if they cannot.
  virtual std::vector<open_payment> open() = 0;
  virtual std::vector<bill_line> credited(brand, instant from, instant until) = 0;

  // These three never block. Refusals: unknown_payment, payment_mismatch.
  virtual void credit(payment_id, money_seen const&, till::done) = 0;
  virtual void close(payment_id, till::done) = 0;
  // Debits a completed reversal once, and credits it again if it is cancelled.
  virtual void reverse(brand, reversal_report const&, till::done) = 0;
};

// Callbacks for the engine's commands. They pass a payment that is not an order's on to `top_ups`,
// which may be null.
till::done or_credit_top_up(top_up_book* top_ups, payment_id, money_seen, till::done);
till::done or_close_top_up(top_up_book* top_ups, payment_id, till::done);
till::done or_reverse_top_up(top_up_book* top_ups, brand, reversal_report, till::done);

}  // namespace chepiao::payment
