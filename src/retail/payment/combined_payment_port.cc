#include "retail/payment/combined_payment_port.h"

#include <exception>
#include <utility>

#include <spdlog/spdlog.h>

namespace chepiao::payment {

result<till::page> combined_payment_port::read(payment_id from) {
  auto found = TRY(orders_.read(from));
  if (top_ups_ == nullptr || found.next) {
    return found;
  }
  try {
    auto const more = top_ups_->open();
    found.open.insert(found.open.end(), more.begin(), more.end());
  } catch (std::exception const& e) {  // must not hold up orders; the next read tries again
    spdlog::error("open top-ups cannot be read: {}", e.what());
  }
  return found;
}

bool combined_payment_port::is_due(payment_id id, std::uint32_t number) {
  return orders_.is_due(id, number);
}

bool combined_payment_port::is_outdated(charge const& c) {
  return !c.is_top_up && orders_.is_outdated(c);
}

void combined_payment_port::take(payment_id id, money_seen const& seen, done next) {
  orders_.take(id, seen, or_credit_top_up(top_ups_, id, seen, std::move(next)));
}

void combined_payment_port::end(payment_id id, done next) {
  orders_.end(id, or_close_top_up(top_ups_, id, std::move(next)));
}

void combined_payment_port::settle(payment_id id,
                                   std::uint32_t number,
                                   payout_standing const& outcome,
                                   done next) {
  orders_.settle(id, number, outcome, std::move(next));
}

void combined_payment_port::report(brand by, reversal_report const& what, done next) {
  orders_.report(by, what, or_reverse_top_up(top_ups_, by, what, std::move(next)));
}

}  // namespace chepiao::payment
