#pragma once

#include "platform/base/result.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"

namespace chepiao {

// The rule that keeps test money and real money apart, and real money away from assumed fares. It
// comes before a command's own checks, and leaves an order that cannot be paid to them. Refusals:
// unsupported_payment_method, test_purchase, test_and_real_money, fares_not_set.
class test_money_rule {
 public:
  test_money_rule(book const& b, sale const& s, test_money policy)
      : book_{b}, has_assumed_fares_{s.rules.prices.assumed}, policy_{policy} {}

  result<void> check(hold_seats const&) const { return check_sale(); }
  result<void> check(join_waitlist const&) const { return check_sale(); }
  result<void> check(change_tickets const&) const;
  result<void> check(pay_order const&) const;
  result<void> check(begin_payment const&) const;
  result<void> check(redeem_voucher const&) const;
  // A provider already has this money, so it goes back instead of being refused.
  bool returns(take_payment const&) const;

 private:
  result<void> check_sale() const;
  result<void> check_payment(order_id, bool is_test) const;

  book const& book_;
  bool has_assumed_fares_;
  test_money policy_;
};

}  // namespace chepiao
