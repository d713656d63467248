#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "back_office/accounting/entry_log.h"
#include "back_office/reporting/reporting_store.h"
#include "back_office/reports/refusals.h"
#include "contract/accounting.h"
#include "identity/accounts/identity.h"
#include "server/accounting/endpoints.h"
#include "server/accounting/month_export.h"
#include "server/accounting/month_totals.h"
#include "server/contract/money.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::books {
namespace {

accounting::book_months months_of(request_context const& c) {
  return {c.records, c.sums.read(accounting::zone_of_entries), c.schedule, c.time.now()};
}

contract::AccountingMonth month_json(request_context const& c,
                                     accounting::book_month const& month) {
  auto out = contract::AccountingMonth{.month = month.name(),
                                       .status = month.is_over ? "over" : "running",
                                       .closed_at = {},
                                       .closed_by = {}};
  if (month.closed) {
    out.status = "closed";
    out.closed_at = c.local(month.closed->at);
    out.closed_by = contract::unless_empty(c.accounts.username_of(month.closed->by).value_or(""));
  }
  return out;
}

result<contract::AccountingMonths> list_months(request_context const& c) {
  c.sums.catch_up();
  auto const all = months_of(c).since(c.sums.read(accounting::first_entry_day));
  return contract::AccountingMonths{
      contract::list_of(all, [&](auto const& each) { return month_json(c, each); })};
}

result<contract::AccountingMonthTotals> get_month(request_context const& c) {
  auto const months = months_of(c);
  auto const month = TRY(months.find(c.path()));
  auto const chart = months.chart_of(month);
  auto const totals = TRY(totals_of(c, month, chart));
  auto out = contract::AccountingMonthTotals{
      .month = month_json(c, month), .entries = totals.entries, .accounts = {}, .tax = {}};
  for (auto const& [key, sum] : totals.accounts) {
    auto const& [money, number, role] = key;
    auto const& account = definition_of(role);
    out.accounts.push_back({.role = account.code,
                            .type = account.type,
                            .name_zh = account.name_zh,
                            .name_en = account.name_en,
                            .number = number,
                            .debit = contract::money(sum.debit, money),
                            .credit = contract::money(sum.credit, money)});
  }
  for (auto const& [key, sum] : totals.tax) {
    auto const& [money, rate] = key;
    out.tax.push_back({.country = rate.country,
                       .permille = rate.permille,
                       .code = chart.code_of(rate),
                       .net = contract::money(sum.base, money),
                       .tax = contract::money(sum.tax, money)});
  }
  return out;
}

result<contract::AccountingMonth> close_month(request_context const& c, contract::Empty const&) {
  if (!c.sums.catch_up()) return refuse(refusal_code::report_not_ready);
  return month_json(c, TRY(months_of(c).close(c.path(), c.caller)));
}

result<http::response> download_month(request_context const& c,
                                      contract::ExportAccountingMonthQuery const& query) {
  auto const months = months_of(c);
  auto const month = TRY(months.find(c.path()));
  auto archive =
      TRY(export_month(c, month, months.chart_of(month), language_from_code<language>(query.lang)));
  return file_response(std::move(archive), "application/zip",
                       fmt::format("books-{}{}.zip", month.name(), month.closed ? "" : "-draft"));
}

}  // namespace

void add_month_endpoints(endpoint_table& table) {
  table.add<op::listAccountingMonths>(list_months);
  table.add<op::getAccountingMonth>(get_month);
  table.add<op::closeAccountingMonth>(close_month);
  table.add<op::exportAccountingMonth>(download_month);
}

}  // namespace chepiao::api::books
