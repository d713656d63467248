#include "back_office/accounting/payment_accounts.h"

#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao::accounting {

account_role account_of(payment_method method) {
  switch (method) {
    case payment_method::sandbox:
      break;
    case payment_method::alipay:
      return account_role::alipay;
    case payment_method::wechat_pay:
      return account_role::wechat_pay;
    case payment_method::stripe:
      return account_role::stripe;
    case payment_method::counter:
      return account_role::cash;
    case payment_method::balance:
      return account_role::customer_balances;
    case payment_method::voucher:
      return account_role::vouchers;
  }
  return account_role::test_money;
}

payment_accounts::payment_accounts(sql::connection& db)
    : db_{db},
      replace_{db.prepare("REPLACE INTO book_payments VALUES (?, ?, ?, ?)")},
      select_{db.prepare("SELECT role, currency, booking FROM book_payments WHERE payment = ?")} {
  for (auto rows = db.prepare("SELECT method FROM book_test_providers"); rows.step();) {
    auto method = payment_method{};
    read_row(rows, method);
    test_providers_.insert(method);
  }
}

void payment_accounts::set_test_mode(payment_method method, bool is_test) {
  if (is_test && test_providers_.insert(method).second) {
    run_once(db_, "INSERT INTO book_test_providers VALUES (?)", method);
  } else if (!is_test && test_providers_.erase(method) > 0) {
    run_once(db_, "DELETE FROM book_test_providers WHERE method = ?", method);
  }
}

void payment_accounts::put(payment_id id, row const& payment) {
  fill(replace_, to_text(id), payment.role, payment.money, to_text(payment.booking)).run();
}

std::optional<payment_accounts::row> payment_accounts::find(payment_id id) {
  auto const reset = reset_after{select_};
  if (!fill(select_, to_text(id)).step()) return std::nullopt;
  auto out = row{.booking = parse_order_id(select_.text(2)).value_or(order_id{})};
  read_row(select_, out.role);
  select_.text(1).copy(out.money.code.data(), out.money.code.size());
  return out;
}

}  // namespace chepiao::accounting
