#include "identity/accounts/invoice_book.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "identity/accounts/decision.h"
#include "platform/db/values.h"
#include "sales/command/refusals.h"

namespace chepiao {
namespace {

cell content_cell(std::int64_t number) {
  return {"invoices.content", static_cast<std::uint64_t>(number)};
}

}  // namespace

std::string invoice_number_text(std::int64_t position) {
  auto const year = position / kInvoicesPerYear;
  auto const serial = position % kInvoicesPerYear;
  return serial >= kTestInvoicesFrom
             ? fmt::format("{}-TEST-{:06}", year, serial - kTestInvoicesFrom)
             : fmt::format("{}-{:06}", year, serial);
}

std::int64_t first_invoice_after_restore(int year, instant restored_at) {
  constexpr auto kPerSecond = 30;
  constexpr auto kYearInAnyZone = milliseconds{std::chrono::days{368}};
  static_assert(kYearInAnyZone.count() * kPerSecond / 1000 < kTestInvoicesFrom);
  constexpr auto kEarliestZone = std::chrono::hours{14};
  auto const start = std::chrono::sys_days{std::chrono::year{year} / 1 / 1} - kEarliestZone;
  auto const elapsed = std::clamp<milliseconds>(restored_at - start, {}, kYearInAnyZone);
  return year * kInvoicesPerYear + elapsed.count() * kPerSecond / 1000 + 1;
}

std::vector<kept_invoice> invoice_book::opened(std::vector<invoice_row> const& rows) const {
  auto out = std::vector<kept_invoice>{};
  for (auto const& row : rows) {
    out.push_back({.number = invoice_number_text(row.number),
                   .content = with_.seals.open(row.content, content_cell(row.number)),
                   .position = row.number});
  }
  return out;
}

std::vector<kept_invoice> invoice_book::of(order_id order) const {
  return opened(with_.readers.with([&](identity_db& db) { return db.invoices.of(order); }));
}

std::vector<kept_invoice> invoice_book::of(account_id account) const {
  return opened(with_.readers.with([&](identity_db& db) { return db.invoices.of(account); }));
}

std::vector<kept_invoice> invoice_book::latest(std::int64_t before, std::size_t limit) const {
  return opened(
      with_.readers.with([&](identity_db& db) { return db.invoices.latest(before, limit); }));
}

std::vector<kept_invoice> invoice_book::of_year(int year,
                                                std::int64_t after,
                                                std::size_t limit) const {
  auto const start = year * kInvoicesPerYear;
  return opened(with_.readers.with([&](identity_db& db) {
    return db.invoices.between(std::max(after, start), start + kTestInvoicesFrom, limit);
  }));
}

void invoice_book::keep(entry e,
                        std::move_only_function<void(result<std::vector<kept_invoice>>)> tell) {
  decide<std::vector<kept_invoice>>(
      with_.writes,
      [this, e = std::move(e)](identity_db& db) -> result<std::vector<kept_invoice>> {
        auto const cutoff = retention_cutoff(with_.time.now(), retention_years_);
        if (e.known == 0 && cutoff && e.ordered_at < *cutoff) {
          return refuse(refusal_code::not_allowed, "order_age");
        }
        if (db.invoices.of(e.order).size() == e.known) {
          auto left = e.contents.size();
          for (auto const& content : e.contents) {
            auto const series = left-- > e.tests ? invoice_series::real : invoice_series::test;
            auto const number = std::max(db.invoices.next_number(e.year, series),
                                         first_invoice_after_restore(e.year, restored_at_));
            db.invoices.insert(
                {.number = number, .content = with_.seals.seal(content, content_cell(number))},
                e.order, e.account);
          }
        }
        return opened(db.invoices.of(e.order));
      },
      std::move(tell));
}

void invoice_book::delete_expired(expiry_request request,
                                  std::move_only_function<void(result<expiry_result>)> done) {
  auto const day = std::chrono::floor<std::chrono::days>(request.cutoff);
  auto const first_kept = int{std::chrono::year_month_day{day}.year()} * kInvoicesPerYear;
  decide<expiry_result>(
      with_.writes,
      [request, first_kept](identity_db& db) -> result<expiry_result> {
        auto batch = db.connection.prepare(
            "SELECT max(number) FROM (SELECT number FROM invoices"
            " WHERE number > ? AND number < ? ORDER BY number LIMIT ?)");
        fill(batch, request.after, first_kept, request.limit).step();
        auto const last = value_at<std::optional<std::int64_t>>(batch, 0);
        batch.reset();
        if (!last) {
          return expiry_result{};
        }
        run_once(db.connection,
                 "DELETE FROM invoices WHERE order_id IN (SELECT order_id FROM invoices expired"
                 " WHERE number > ?1 AND number <= ?2 AND NOT EXISTS (SELECT 1 FROM invoices later"
                 " WHERE later.order_id = expired.order_id AND later.number >= ?3))",
                 request.after, last, first_kept);
        return expiry_result{.deleted = db.connection.changes(), .next = last};
      },
      std::move(done));
}

}  // namespace chepiao
