#include "server/resellers/statements.h"

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "agency/reports/monthly_statement.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "catalog/timetable/zone_time.h"
#include "platform/base/currency_digits.h"
#include "platform/base/enum_table.h"
#include "platform/render/write_table.h"
#include "server/endpoint/conversions.h"
#include "server/resellers/account_month.h"
#include "server/resellers/counter.h"

namespace chepiao::api::resellers {
namespace {

constexpr auto kShownLinesMax = std::size_t{1'000};
// In the order of the enum.
constexpr auto kItemNames =
    std::to_array<std::string_view>({"sales", "refunds", "commission", "payments", "other"});

result<account_month> month_of(request_context const& c,
                               statement_holder const& holder,
                               contract::AccountStatementQuery const& query) {
  if (!query.month) return month_around(holder.zone, c.time.now());
  auto const first = parse_service_day(std::string{*query.month} + "-01");
  if (!first) return refuse(refusal_code::invalid_field, "month");
  return month_around(holder.zone, *first);
}

contract::AccountStatement statement_json(request_context const& c,
                                          statement_holder const& holder,
                                          account_month const& month,
                                          reports::monthly_statement const& of) {
  using enum reports::statement_item;
  auto const shown = std::span{of.lines}.last(std::min(of.lines.size(), kShownLinesMax));
  auto const line_json = [&](reports::statement_line const& line) {
    auto at = c.local(line.at);
    at.offset = utc_offset_at(*month.zone, line.at);
    return contract::AccountStatementLine{.at = at,
                                          .item = enum_entry(kItemNames, line.item),
                                          .reference = line.reference,
                                          .amount = funds_json(c, line.amount)};
  };
  return {.user = holder.user,
          .month = month_name(month.first),
          .final = c.time.now() >= month.end,
          .opening = funds_json(c, of.opening),
          .sales = funds_json(c, of.total(sales)),
          .refunds = funds_json(c, of.total(refunds)),
          .commission = funds_json(c, of.total(commission)),
          .payments = funds_json(c, of.total(payments)),
          .other = funds_json(c, of.total(other)),
          .closing = funds_json(c, of.closing()),
          .lines = contract::list_of(shown, line_json),
          .more = shown.size() < of.lines.size()};
}

std::string holder_name(statement_holder const& holder) {
  return holder.company.empty() ? holder.user : fmt::format("{} ({})", holder.company, holder.user);
}

}  // namespace

result<http::response> statement_response(request_context const& c,
                                          statement_holder const& holder,
                                          contract::AccountStatementQuery const& query) {
  auto const month = TRY(month_of(c, holder, query));
  catch_up_funds(c);
  auto statement = TRY(reports::read_monthly_statement(c.agencies->tasks.money(), holder.account,
                                                       month.begin, month.end));
  if (!query.format) return json_response(statement_json(c, holder, month, statement));

  auto const format = TRY(parsed(*query.format, sheets::format_named, "format"));
  auto const money = agency::ledger_currency(*c.agencies);
  auto words = reports::wording{};
  words.speaks = language_from_code<sheets::language>(query.lang);
  words.utc_offset = utc_offset_at(*month.zone, month.begin);
  auto table = reports::monthly_statement_table(std::move(statement), words, minor_digits(money));
  table.title = words.in("月度对账单", "Monthly statement");
  table.period =
      fmt::format("{} · {} · {}", holder_name(holder), month_name(month.first), money.text());
  table.company = c.schedule.name;
  return file_response(
      TRY(sheets::table_bytes(table, format, c.data_folder / "agency" / "exports")),
      sheets::content_type_of(format),
      fmt::format("statement-{}.{}", month_name(month.first), std::string{*query.format}));
}

}  // namespace chepiao::api::resellers
