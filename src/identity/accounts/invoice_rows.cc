#include "identity/accounts/invoice_rows.h"

#include "platform/db/transaction.h"

namespace chepiao {

invoice_rows::invoice_rows(sql::connection& db)
    : of_order_{db.prepare(
          "SELECT number, content FROM invoices WHERE order_id = ? ORDER BY number")},
      of_account_{
          db.prepare("SELECT number, content FROM invoices WHERE account = ? ORDER BY number")},
      latest_{db.prepare(
          "SELECT number, content FROM invoices WHERE number < ? ORDER BY number DESC LIMIT ?")},
      between_{db.prepare("SELECT number, content FROM invoices WHERE number > ? AND number < ?"
                          " ORDER BY number LIMIT ?")},
      last_{db.prepare("SELECT max(number) FROM invoices WHERE number BETWEEN ? AND ?")},
      insert_{db.prepare(
          "INSERT INTO invoices (number, order_id, account, content) VALUES (?, ?, ?, ?)")} {}

std::vector<invoice_row> invoice_rows::all(sql::statement& query) {
  auto out = std::vector<invoice_row>{};
  while (query.step()) {
    auto const content = query.blob(1);
    out.push_back({.number = query.integer(0), .content = {content.begin(), content.end()}});
  }
  return out;
}

std::vector<invoice_row> invoice_rows::of(order_id order) {
  auto const reset = reset_after{of_order_};
  return all(of_order_.bind(1, to_text(order)));
}

std::vector<invoice_row> invoice_rows::of(account_id account) {
  auto const reset = reset_after{of_account_};
  return all(of_account_.bind(1, static_cast<std::int64_t>(account)));
}

std::vector<invoice_row> invoice_rows::latest(std::int64_t before, std::size_t limit) {
  auto const reset = reset_after{latest_};
  return all(latest_.bind(1, before).bind(2, static_cast<std::int64_t>(limit)));
}

std::vector<invoice_row> invoice_rows::between(std::int64_t after,
                                               std::int64_t before,
                                               std::size_t limit) {
  auto const reset = reset_after{between_};
  return all(between_.bind(1, after).bind(2, before).bind(3, static_cast<std::int64_t>(limit)));
}

std::int64_t invoice_rows::next_number(int year, invoice_series series) {
  auto const reset = reset_after{last_};
  auto const is_test = series == invoice_series::test;
  auto const none = year * kInvoicesPerYear + (is_test ? kTestInvoicesFrom : 0);
  auto const end = year * kInvoicesPerYear + (is_test ? kInvoicesPerYear : kTestInvoicesFrom);
  last_.bind(1, none).bind(2, end - 1).step();
  return (last_.is_null(0) ? none : last_.integer(0)) + 1;
}

void invoice_rows::insert(invoice_row const& row, order_id order, account_id account) {
  insert_.bind(1, row.number)
      .bind(2, to_text(order))
      .bind(3, static_cast<std::int64_t>(account))
      .bind_blob(4, row.content)
      .run();
}

}  // namespace chepiao
