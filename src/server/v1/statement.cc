#include <map>

#include "contract/orders.h"
#include "sales/read_model/agency_funding.h"
#include "server/contract/money.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/booking_json.h"
#include "server/v1/endpoints.h"

// What somebody paid and got back in a month of the operator's calendar.

namespace chepiao::api::v1 {
namespace {

constexpr auto kMonthSize = std::size_t{7};

// "2026-12"
result<service_day> first_of(std::string_view month) {
  auto const first =
      month.size() == kMonthSize ? parse_service_day(std::string{month} + "-01") : std::nullopt;
  if (!first) return refuse(refusal_code::invalid_field, "month");
  return *first;
}

// Every month has at most 31 days and at least 28: the 32nd is one of the next month's first four.
service_day month_after(service_day first) {
  auto day = first + 31;
  while (!to_text(day).ends_with("-01")) {
    day = day + -1;
  }
  return day;
}

result<contract::Statement> get_statement(request_context const& c,
                                          contract::GetStatementQuery const& query) {
  auto const this_month = to_text(c.schedule.today(c.time.now())).substr(0, kMonthSize);
  auto const first = TRY(first_of(query.month.value_or(this_month)));
  TRY(order_history(c).catch_up_to_show());
  auto const lines = c.orders.statement_of(c.caller, c.schedule.day_start(first),
                                           c.schedule.day_start(month_after(first)));
  auto out = contract::Statement{
      .lines = {}, .totals = {}, .complete = lines.size() < order_store::kStatementMax};
  auto sums = std::map<currency, std::map<money_move, minor_units>>{};
  for (auto const& line : lines) {
    out.lines.push_back(money_line_json(c, line));
    auto& sum = sums[line.money][line.what];
    if (is_charge_to_account(c.orders, line)) {
      out.lines.back().method = "on_account";
    } else {
      sum += line.amount;
    }
  }
  for (auto& [unit, sum] : sums) {
    out.totals.push_back({.paid = contract::money(sum[money_move::paid], unit),
                          .returned = contract::money(sum[money_move::returned], unit),
                          .fees = contract::money(sum[money_move::fee], unit)});
  }
  return out;
}

}  // namespace

void add_statement_endpoints(endpoint_table& table) {
  table.add<op::getStatement>(get_statement);
}

}  // namespace chepiao::api::v1
