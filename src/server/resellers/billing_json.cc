#include "server/resellers/billing_json.h"

#include <cstdint>
#include <ranges>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "agency/service/billing_accounts.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "platform/text/scan.h"
#include "sales/event/billing_account.h"
#include "server/contract/money.h"
#include "server/resellers/counter.h"
#include "server/resellers/monthly_invoices.h"
#include "server/resellers/open_invoices.h"

namespace chepiao::api::resellers {
namespace {

contract::MonthlyInvoice monthly_invoice_json(open_invoice const& of,
                                              currency money,
                                              service_day today) {
  auto const& month = of.month;
  return {.number = month.number,
          .kind = month.total < minor_units{} ? "credit_note" : "invoice",
          .account = billing_number_text(month.account),
          .month = month_name(month.first_day),
          .date = month.issued_on,
          .due_date = month.due_on,
          .total = contract::money(month.total, money),
          .open = contract::money(of.open, money),
          .overdue = of.is_overdue(today),
          .emailed = month.is_emailed};
}

std::vector<contract::BillingPayment> billing_payments_json(
    request_context const& c, std::span<offices::billing_payment const> rows, currency money) {
  constexpr auto kShownMax = std::size_t{1'000};
  auto out = std::vector<contract::BillingPayment>{};
  auto reversed = std::set<std::uint32_t>{};
  for (auto const& each : std::views::reverse(rows)) {
    if (each.reverses != 0) {
      reversed.insert(each.reverses);
    } else if (out.size() < kShownMax) {
      out.push_back({.payment_id = std::to_string(each.number),
                     .date = each.paid_on,
                     .amount = contract::money(each.amount, money),
                     .reference = each.reference,
                     .recorded_at = c.local(each.at),
                     .reversed = reversed.contains(each.number)});
    }
  }
  return out;
}

}  // namespace

result<offices::billing_account> billing_account_numbered(request_context const& c,
                                                          std::string_view number,
                                                          std::string_view field) {
  auto const parsed = parse_integer<std::uint32_t>(number);
  auto found = parsed ? agency::find_billing_account(*c.agencies, billing_account_id(*parsed))
                      : std::nullopt;
  if (!found) return refuse(refusal_code::not_found, std::string{field});
  return *std::move(found);
}

std::string billing_number_text(account_id id) {
  return std::to_string(billing_number_of(id));
}

result<contract::BillingAccountDetails> billing_details_json(
    request_context const& c, offices::billing_account const& account) {
  auto const [months, payments] = c.agencies->back.file.read([&](sql::connection& db) {
    return std::pair{offices::billed_months_of(db, account.id),
                     offices::billing_payments_of(db, account.id)};
  });
  auto const money = agency::ledger_currency(*c.agencies);
  auto const today = c.schedule.today(c.time.now());
  auto const invoices = open_invoices(months, payments);
  auto shown = std::vector<contract::MonthlyInvoice>{};
  auto open = minor_units{};
  auto overdue = minor_units{};
  for (auto const& each : std::views::reverse(invoices)) {
    shown.push_back(monthly_invoice_json(each, money, today));
    open += each.open;
    if (each.is_overdue(today)) overdue += each.open;
  }
  auto const is_invoice_due = TRY(month_to_invoice(c, account)).has_value();
  return contract::BillingAccountDetails{
      .account = {.number = billing_number_text(account.id),
                  .name = account.to.name,
                  .address = account.to.address,
                  .country = account.to.country,
                  .tax_number = account.to.tax_number,
                  .email = account.to.email,
                  .language = std::string{language_code(account.to.in)},
                  .credit_limit = contract::money(account.credit_limit, money),
                  .days_to_pay = account.days_to_pay,
                  .active = account.is_active,
                  .balance = funds_json(c, c.agencies->tasks.money().balance(account.id).cash),
                  .available = funds_json(c, agency::available_funds(*c.agencies, account.id)),
                  .open = contract::money(open, money),
                  .overdue = contract::money(overdue, money),
                  .invoice_due = is_invoice_due},
      .invoices = std::move(shown),
      .payments = billing_payments_json(c, payments, money)};
}

}  // namespace chepiao::api::resellers
