#include <algorithm>
#include <set>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "back_office/accounting/chart.h"
#include "back_office/accounting/daily_books.h"
#include "back_office/accounting/refusals.h"
#include "back_office/records/back_office_db.h"
#include "back_office/reporting/reporting_store.h"
#include "contract/accounting.h"
#include "platform/base/enum_table.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "server/accounting/endpoints.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::books {
namespace {

constexpr auto kAccountNumberMax = std::size_t{32};

// It may be empty.
result<std::string> account_number(std::string_view typed, std::string const& field) {
  auto number = std::string{trim(half_width(typed), kWhitespace)};
  auto const is_allowed = [](char c) {
    return is_alnum(c) || std::string_view{" .-_:/"}.contains(c);
  };
  if (number.size() > kAccountNumberMax || !std::ranges::all_of(number, is_allowed) ||
      (!number.empty() && !is_alnum(number.front()))) {
    return refuse(refusal_code::invalid_account_number, field);
  }
  return number;
}

std::set<tax_rate> rates_in_use(request_context const& c, accounting::chart const& chart) {
  c.sums.catch_up();
  auto rates = c.sums.read(accounting::recorded_tax_rates);
  auto const& rules = c.catalog.taxes;
  for (auto const& each : rules.rates) {
    rates.insert({each.country.empty() ? rules.home : each.country, each.permille});
  }
  for (auto const& [rate, own] : chart.tax_codes) rates.insert(rate);
  return rates;
}

contract::ChartOfAccounts chart_json(request_context const& c, accounting::chart const& chart) {
  auto out = contract::ChartOfAccounts();
  for (auto const role : kEnumValues<accounting::account_role>) {
    auto const& account = definition_of(role);
    out.accounts.push_back({.role = account.code,
                            .type = account.type,
                            .name_zh = account.name_zh,
                            .name_en = account.name_en,
                            .number = std::string{chart.number_of(role)},
                            .default_number = account.default_number});
  }
  for (auto const& rate : rates_in_use(c, chart)) {
    auto const found = chart.tax_codes.find(rate);
    auto const own = found == chart.tax_codes.end() ? accounting::chart::tax_code{} : found->second;
    out.tax_codes.push_back({.country = rate.country,
                             .permille = rate.permille,
                             .code = chart.code_of(rate),
                             .tax_account = contract::unless_empty(own.tax_account),
                             .revenue_account = contract::unless_empty(own.revenue_account)});
  }
  return out;
}

result<contract::ChartOfAccounts> get_chart(request_context const& c) {
  return chart_json(c,
                    c.records.read([](sql::connection& db) { return accounting::read_chart(db); }));
}

result<void> add_tax_code(accounting::chart& chart,
                          contract::TaxCode const& given,
                          std::size_t at) {
  auto const field = [&](std::string_view name) {
    return fmt::format("tax_codes[{}].{}", at, name);
  };
  auto const rate = tax_rate{upper_case(given.country), given.permille.as<std::int32_t>()};
  if (rate.country.size() != 2 || !std::ranges::all_of(rate.country, is_upper) ||
      chart.tax_codes.contains(rate)) {
    return refuse(refusal_code::invalid_field, field("country"));
  }
  auto own = accounting::chart::tax_code{};
  own.code = TRY(account_number(given.code, field("code")));
  own.tax_account = TRY(account_number(given.tax_account.value_or(""), field("tax_account")));
  own.revenue_account =
      TRY(account_number(given.revenue_account.value_or(""), field("revenue_account")));
  chart.tax_codes[rate] = own;
  return {};
}

result<contract::ChartOfAccounts> put_chart(request_context const& c,
                                            contract::ChartInput const& body) {
  auto chart = accounting::chart{};
  for (auto i = std::size_t{0}; i < body.accounts.size(); ++i) {
    auto const role = accounting::role_named(body.accounts[i].role);
    if (!role || chart.numbers.contains(*role)) {
      return refuse(refusal_code::invalid_field, fmt::format("accounts[{}].role", i));
    }
    auto const number =
        TRY(account_number(body.accounts[i].number, fmt::format("accounts[{}].number", i)));
    if (!number.empty()) chart.numbers[*role] = number;
  }
  for (auto i = std::size_t{0}; i < body.tax_codes.size(); ++i) {
    TRY(add_tax_code(chart, body.tax_codes[i], i));
  }
  c.records.write([&](sql::connection& db) { write_chart(db, chart); });
  return chart_json(c, chart);
}

}  // namespace

void add_chart_endpoints(endpoint_table& table) {
  table.add<op::getChartOfAccounts>(get_chart);
  table.add<op::putChartOfAccounts>(put_chart);
}

}  // namespace chepiao::api::books
