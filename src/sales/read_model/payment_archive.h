#pragma once

#include "platform/base/result.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/projector.h"

namespace chepiao {

// Access to the payments that have left the engine for the order store. For use after the engine
// has refused a request because it does not know the payment. Every call blocks. While the store
// lags or fails, the refusal is a temporary one, and never says that the payment is unknown.
struct payment_archive {
  // Submits the command again, with the archived payment.
  result<void> submit(take_payment) const;
  result<void> submit(settle_payout) const;
  // Or with the stored voucher, if only the payment's order has left the engine.
  result<void> submit(record_reversal) const;
  // Refusal: unknown_payment, also for another account's.
  result<payment_view> find(payment_id, account_id, instant now) const;

  pipeline& sales;
  projector const& projected;
  order_store& orders;
};

}  // namespace chepiao
