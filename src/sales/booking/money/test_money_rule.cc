#include "sales/booking/money/test_money_rule.h"

#include "sales/booking/orders/sandbox_orders.h"
#include "sales/command/product_refusals.h"

namespace chepiao {

// Going live leaves a test booking whose departure was cancelled its right to other seats.
result<void> test_money_rule::check(change_tickets const& request) const {
  auto const slot = policy_ == test_money::refused ? book_.slot_of(request.order) : book::kNone;
  if (slot != book::kNone && is_test_order(book_, slot, book_.order(slot).status)) {
    return refuse(refusal_code::test_and_real_money);
  }
  return {};
}

result<void> test_money_rule::check(pay_order const& request) const {
  return check_payment(request.order, request.method == payment_method::sandbox);
}

// In test mode, every provider that takes payments has test keys.
result<void> test_money_rule::check(begin_payment const& request) const {
  return check_payment(request.order, policy_ != test_money::refused);
}

result<void> test_money_rule::check(redeem_voucher const& request) const {
  auto const is_test = is_test_voucher(request.voucher);
  if (is_test && policy_ == test_money::refused) return refuse(refusal_code::test_purchase, "code");
  return check_payment(request.order, is_test);
}

bool test_money_rule::returns(take_payment const& report) const {
  if (report.is_test && policy_ == test_money::refused) return true;
  auto const* const payment = book_.payments().find(report.payment);
  return payment != nullptr && !check_payment(payment->order, report.is_test);
}

result<void> test_money_rule::check_sale() const {
  if (has_assumed_fares_ && policy_ == test_money::refused) {
    return refuse(refusal_code::fares_not_set);
  }
  return {};
}

result<void> test_money_rule::check_payment(order_id id, bool is_test) const {
  if (policy_ == test_money::mixed) return {};
  if (is_test && policy_ == test_money::refused) {
    return refuse(refusal_code::unsupported_payment_method, "method");
  }
  auto const slot = book_.slot_of(id);
  if (slot == book::kNone || !awaits_payment(book_.order(slot))) return {};
  if (book_.due(slot) == minor_units{}) return {};
  auto const so_far = money_so_far(book_, slot);
  if (is_test ? so_far.has_real : so_far.has_test) return refuse(refusal_code::test_and_real_money);
  if (!is_test && has_assumed_fares_ && book_.cards().find(slot) == nullptr) {
    return refuse(refusal_code::fares_not_set);
  }
  return {};
}

}  // namespace chepiao
