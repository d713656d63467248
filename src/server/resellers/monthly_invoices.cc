#include "server/resellers/monthly_invoices.h"

#include <algorithm>
#include <cstdint>
#include <ranges>
#include <stdexcept>
#include <string>
#include <utility>

#include "agency/directory/sale_refusals.h"
#include "agency/service/cloud.h"
#include "notify/outbox/outbox.h"
#include "platform/base/await_result.h"
#include "platform/base/failure.h"
#include "platform/text/byte_view.h"
#include "server/console/orders/order_json.h"
#include "server/resellers/billed_lines.h"
#include "server/resellers/invoice_email.h"
#include "server/resellers/open_invoices.h"
#include "server/v1/invoice_issuer.h"

namespace chepiao::api::resellers {
namespace {

using offices::billed_month;
using offices::billing_account;

constexpr auto kInvoicePostingsMax = std::size_t{20'000};

// The invoice book keeps documents by order, and only one for an order that has none. A real
// order's id begins with its time, which is far from an account's mark.
order_id invoice_key_of(account_id account, service_day first_day) {
  return {std::to_underlying(account), static_cast<std::uint64_t>(first_day.days)};
}

std::vector<billed_month> billed_months(request_context const& c, account_id account) {
  return c.agencies->back.file.read(
      [&](sql::connection& db) { return offices::billed_months_of(db, account); });
}

std::vector<offices::sale_posting> account_postings(
    request_context const& c, account_id account, instant from, instant before, std::size_t limit) {
  return c.agencies->back.file.read([&](sql::connection& db) {
    return offices::postings_between(db, account, from, before, limit);
  });
}

// The latest invoice that has the booking, or else the latest of all.
std::string invoice_to_correct(request_context const& c,
                               account_id account,
                               std::string const& booking) {
  auto latest = std::string{};
  auto const kept = c.accounts.invoices().of(account);
  for (auto const& each : std::views::reverse(kept)) {
    auto const earlier = v1::read_kept({each}).front();
    if (earlier.what != paper_invoice::kind::invoice) continue;
    if (std::ranges::count(earlier.lines, booking, &invoice_line::booking) > 0) return each.number;
    if (latest.empty()) latest = each.number;
  }
  return latest;
}

void turn_into_credit_note(request_context const& c, account_id account, paper_invoice& invoice) {
  invoice.what = paper_invoice::kind::credit_note;
  invoice.corrects = invoice_to_correct(
      c, account, std::ranges::min(invoice.lines, {}, &invoice_line::gross).booking);
  for (auto& each : invoice.lines) {
    each.gross = minor_units{} - each.gross;
    each.net = minor_units{} - each.net;
  }
}

// Without lines if the month's sales and refunds cancel out.
result<paper_invoice> draft_monthly_invoice(request_context const& c,
                                            billing_account const& account,
                                            account_month const& month) {
  auto const postings =
      account_postings(c, account.id, month.begin, month.end, kInvoicePostingsMax + 1);
  if (postings.size() > kInvoicePostingsMax) return refuse(refusal_code::month_too_large);
  auto const today = c.schedule.today(c.time.now());
  auto const& to = account.to;
  auto out = paper_invoice{.date = to_text(today),
                           .seller = c.version.invoicing.seller,
                           .buyer = {.name = to.name,
                                     .tax_number = to.tax_number,
                                     .address = to.address,
                                     .country = to.country},
                           .money = postings.at(0).money,
                           .lines = billed_lines(c, postings, to.in),
                           .in = to.in,
                           .has_recorded_tax = true,
                           .period = invoice_period{month.first, month.last},
                           .unpaid = invoice_payment{.due = today + account.days_to_pay,
                                                     .to = c.version.invoicing.bank}};
  if (out.gross() < minor_units{}) turn_into_credit_note(c, account.id, out);
  take_own_labels(out);
  return out;
}

// The month's document, which an interrupted call may have stored already.
result<std::optional<paper_invoice>> stored_monthly_invoice(request_context const& c,
                                                            billing_account const& account,
                                                            account_month const& month) {
  auto& book = c.accounts.invoices();
  auto const key = invoice_key_of(account.id, month.first);
  auto kept = book.of(key);
  if (kept.empty()) {
    auto const draft = TRY(draft_monthly_invoice(c, account, month));
    if (draft.lines.empty()) return std::nullopt;
    auto entry = invoice_book::entry{.order = key,
                                     .account = account.id,
                                     .year = std::stoi(draft.date),
                                     .contents = {std::string{chars_of(to_bytes(draft))}}};
    kept = TRY(await_result<std::vector<kept_invoice>>(
        [&](auto done) { book.keep(std::move(entry), std::move(done)); }));
  }
  return v1::read_kept(kept).front();
}

// Whether it is queued. Staff see if it is not, and can send the file themselves.
result<bool> email_invoice(request_context const& c,
                           paper_invoice const& invoice,
                           billed_month const& month,
                           std::string const& to) {
  if (c.mail == nullptr || to.empty()) return false;
  auto months = billed_months(c, month.account);
  months.push_back(month);
  auto const payments = c.agencies->back.file.read(
      [&](sql::connection& db) { return offices::billing_payments_of(db, month.account); });
  auto const open = open_invoices(months, payments).back().open;
  auto const posted = await_result<void>(
      [&](auto done) { c.mail->post(invoice_email(invoice, open, to), std::move(done)); });
  if (posted) return true;
  if (is_temporary(posted.error().code)) return std::unexpected{posted.error()};
  report_failure("emailing invoice " + invoice.number,
                 std::runtime_error{std::string{row_of(posted.error().code).text_en}});
  return false;
}

result<billed_month> invoice_month(request_context const& c,
                                   billing_account const& account,
                                   account_month const& month) {
  auto row = billed_month{.account = account.id, .first_day = month.first, .ends_at = month.end};
  if (auto const invoice = TRY(stored_monthly_invoice(c, account, month))) {
    auto const is_credit = invoice->what == paper_invoice::kind::credit_note;
    row.number = invoice->number;
    row.corrects = invoice->corrects;
    row.issued_on = parse_service_day(invoice->date).value();
    row.due_on = invoice->unpaid.value().due;
    row.total = is_credit ? minor_units{} - invoice->gross() : invoice->gross();
    row.is_emailed = TRY(email_invoice(c, *invoice, row, account.to.email));
  }
  return c.agencies->back.file.write(
      [&](sql::connection& db, offices::records&) -> result<billed_month> {
        offices::add_billed_month(db, row);
        return row;
      });
}

}  // namespace

result<std::optional<account_month>> month_to_invoice(request_context const& c,
                                                      billing_account const& account) {
  auto const months = billed_months(c, account.id);
  auto const running = TRY(month_around(account.zone, c.time.now()));
  auto const next = account_postings(
      c, account.id, months.empty() ? instant{} : months.back().ends_at, running.begin, 1);
  if (next.empty()) return std::nullopt;
  return TRY(month_around(account.zone, next.front().at));
}

result<std::vector<billed_month>> issue_monthly_invoices(request_context const& c,
                                                         billing_account const& account) {
  auto out = std::vector<billed_month>{};
  while (auto const month = TRY(month_to_invoice(c, account))) {
    TRY(console::catch_up_read_models(c));
    auto row = TRY(invoice_month(c, account, *month));
    if (!row.number.empty()) out.push_back(std::move(row));
  }
  return out;
}

std::optional<paper_invoice> find_monthly_invoice(request_context const& c,
                                                  std::string const& number) {
  auto const month = c.agencies->back.file.read(
      [&](sql::connection& db) { return offices::find_billed_month(db, number); });
  if (!month) return std::nullopt;
  auto const kept = c.accounts.invoices().of(invoice_key_of(month->account, month->first_day));
  return kept.empty() ? std::nullopt : std::optional{v1::read_kept(kept).front()};
}

}  // namespace chepiao::api::resellers
