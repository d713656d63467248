#pragma once

#include <cstdint>
#include <mutex>
#include <span>
#include <vector>

#include "back_office/counter/cash_movements.h"
#include "back_office/reporting/reporting_store.h"
#include "platform/base/result.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao {

struct cash_payout_request {
  // The order being handled, then the others of its booking. Any of them may have been paid for.
  std::span<order_id const> orders;
  account_id clerk{};
  std::uint64_t identity = 0;  // equal for repeats of one request
  bool may_be_repeat = true;
  bool has_drawer = true;  // without one, only a repeat is answered
  tender_scope scope = tender_scope::cash;
};

// Pays out what is due back of an order's counter payments, once. The engine accepts a settlement
// twice without saying so, so the amount that a clerk is told to hand over is read back from the
// journal. Any thread but the pipeline's; every call blocks.
class cash_payouts {
 public:
  cash_payouts(pipeline& sales, reporting_store& reporting)
      : sales_{sales}, reporting_{reporting} {}

  // The unsettled payouts of counter payments for these orders. An agency's prepaid fare is not
  // among them: it goes back to the agency's funds. Refusals: as pay_out.
  result<std::vector<payout_view>> due(std::span<order_id const> orders, tender_scope) const;

  // What this request has paid out; a repeat gets the same amount and pays nothing more. Refusals:
  // shift_required, cash_not_up_to_date, and those of the pipeline. The request may be repeated
  // after any of them.
  result<std::vector<cash_movement>> pay_out(cash_payout_request const&);

 private:
  pipeline& sales_;
  reporting_store& reporting_;
  std::mutex mutex_;  // so that a repeat never sees half of the first request's payouts
};

}  // namespace chepiao
