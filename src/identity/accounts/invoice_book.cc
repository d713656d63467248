#include "identity/accounts/invoice_book.h"

#include <utility>

#include <fmt/format.h>

#include "identity/accounts/decision.h"

namespace chepiao {
namespace {

cell content_cell(std::int64_t number) {
  return {"invoices.content", static_cast<std::uint64_t>(number)};
}

}  // namespace

std::vector<kept_invoice> invoice_book::opened(std::vector<invoice_row> const& rows) const {
  auto out = std::vector<kept_invoice>{};
  for (auto const& row : rows) {
    out.push_back({.number = fmt::format("{}-{:06}", row.number / kInvoicesPerYear,
                                         row.number % kInvoicesPerYear),
                   .content = with_.seals.open(row.content, content_cell(row.number))});
  }
  return out;
}

std::vector<kept_invoice> invoice_book::of(order_id order) const {
  return opened(with_.readers.with([&](identity_db& db) { return db.invoices.of(order); }));
}

std::vector<kept_invoice> invoice_book::of(account_id account) const {
  return opened(with_.readers.with([&](identity_db& db) { return db.invoices.of(account); }));
}

void invoice_book::keep(entry e,
                        std::move_only_function<void(result<std::vector<kept_invoice>>)> tell) {
  decide<std::vector<kept_invoice>>(
      with_.writes,
      [this, e = std::move(e)](identity_db& db) -> result<std::vector<kept_invoice>> {
        if (db.invoices.of(e.order).size() == e.known) {
          for (auto const& content : e.contents) {
            auto const number = db.invoices.next_number(e.year);
            db.invoices.insert(
                {.number = number, .content = with_.seals.seal(content, content_cell(number))},
                e.order, e.account);
          }
        }
        return opened(db.invoices.of(e.order));
      },
      std::move(tell));
}

}  // namespace chepiao
