#include "back_office/reports/order_payments.h"

#include <algorithm>

namespace chepiao::reports {

void order_payments::add(part more) {
  if (more.left > 0) {
    parts_.push_back(more);
  }
}

order_payments order_payments::take(std::int64_t amount) {
  auto taken = order_payments{};
  while (amount > 0 && !parts_.empty()) {
    auto& newest = parts_.back();
    auto const share = std::min(amount, newest.left);
    taken.add({newest.is_voucher, share});
    amount -= share;
    newest.left -= share;
    if (newest.left == 0) {
      parts_.pop_back();
    }
  }
  return taken;
}

std::int64_t order_payments::from_vouchers() const {
  auto sum = std::int64_t{0};
  for (auto const& each : parts_) {
    sum += each.is_voucher ? each.left : 0;
  }
  return sum;
}

}  // namespace chepiao::reports
