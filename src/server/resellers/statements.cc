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
#include "server/resellers/counter.h"

namespace chepiao::api::resellers {
namespace {

constexpr auto kShownLinesMax = std::size_t{1'000};
// In the order of the enum.
constexpr auto kItemNames =
    std::to_array<std::string_view>({"sales", "refunds", "commission", "payments", "other"});

struct statement_month {
  std::string name;  // "2026-12"
  instant begin{};
  instant end{};
  date::time_zone const* zone = nullptr;
};

std::string month_name(service_day day) {
  return to_text(day).substr(0, 7);
}

result<statement_month> month_of(request_context const& c,
                                 offices::sales_terms const& terms,
                                 contract::AccountStatementQuery const& query) {
  constexpr auto kLongestMonth = 31;
  auto const* const zone = find_zone(terms.zone);
  if (zone == nullptr) return refuse(refusal_code::internal);
  auto const name =
      query.month ? std::string{*query.month} : month_name(calendar_day_of(*zone, c.time.now()));
  auto const first = parse_service_day(name + "-01");
  auto const next = first ? parse_service_day(month_name(*first + kLongestMonth) + "-01") : first;
  if (!first || !next) return refuse(refusal_code::invalid_field, "month");
  return statement_month{name, calendar_day_start(*zone, *first), calendar_day_start(*zone, *next),
                         zone};
}

contract::AccountStatement statement_json(request_context const& c,
                                          account_id user,
                                          statement_month const& month,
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
  return {.user = c.accounts.username_of(user).value_or(""),
          .month = month.name,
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

std::string holder_name(request_context const& c, account_id user) {
  auto const records = c.agencies->back.now();
  auto const* const member = records->members->find(user);
  auto const name = c.accounts.username_of(user).value_or("");
  return member == nullptr || member->contact.company.empty()
             ? name
             : fmt::format("{} ({})", member->contact.company, name);
}

}  // namespace

result<http::response> statement_response(request_context const& c,
                                          offices::sales_terms const& terms,
                                          contract::AccountStatementQuery const& query) {
  auto const month = TRY(month_of(c, terms, query));
  catch_up_funds(c);
  auto statement = TRY(reports::read_monthly_statement(c.agencies->tasks.money(), terms.user,
                                                       month.begin, month.end));
  if (!query.format) return json_response(statement_json(c, terms.user, month, statement));

  auto const format = TRY(parsed(*query.format, sheets::format_named, "format"));
  auto const money = agency::ledger_currency(*c.agencies);
  auto words = reports::wording{};
  words.speaks = language_from_code<sheets::language>(query.lang);
  words.utc_offset = utc_offset_at(*month.zone, month.begin);
  auto table = reports::monthly_statement_table(std::move(statement), words, minor_digits(money));
  table.title = words.in("月度对账单", "Monthly statement");
  table.period = fmt::format("{} · {} · {}", holder_name(c, terms.user), month.name, money.text());
  table.company = c.schedule.name;
  return file_response(
      TRY(sheets::table_bytes(table, format, c.data_folder / "agency" / "exports")),
      sheets::content_type_of(format),
      fmt::format("statement-{}.{}", month.name, std::string{*query.format}));
}

}  // namespace chepiao::api::resellers
