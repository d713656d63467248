#include "retail/payment/top_up_book.h"

#include <utility>

#include "sales/command/refusals.h"

namespace chepiao::payment {
namespace {

bool is_not_an_orders(result<void> const& done) {
  return !done && done.error().code == refusal_code::unknown_payment;
}

}  // namespace

till::done or_credit_top_up(top_up_book* top_ups, payment_id id, money_seen seen, till::done next) {
  return [top_ups, id, seen = std::move(seen), next = std::move(next)](result<void> done) mutable {
    if (top_ups != nullptr && is_not_an_orders(done)) {
      return top_ups->credit(id, seen, std::move(next));
    }
    next(std::move(done));
  };
}

till::done or_close_top_up(top_up_book* top_ups, payment_id id, till::done next) {
  return [top_ups, id, next = std::move(next)](result<void> done) mutable {
    if (top_ups != nullptr && is_not_an_orders(done)) {
      return top_ups->close(id, std::move(next));
    }
    next(std::move(done));
  };
}

till::done or_reverse_top_up(top_up_book* top_ups,
                             brand by,
                             reversal_report report,
                             till::done next) {
  return
      [top_ups, by, report = std::move(report), next = std::move(next)](result<void> done) mutable {
        if (top_ups != nullptr && is_not_an_orders(done)) {
          return top_ups->reverse(by, report, std::move(next));
        }
        next(std::move(done));
      };
}

}  // namespace chepiao::payment
