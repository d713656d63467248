#include <optional>
#include <utility>

#include <fmt/format.h>

#include "back_office/counter/cash_reconciliation.h"
#include "back_office/counter/counter_services.h"
#include "identity/accounts/customer.h"
#include "platform/text/scan.h"
#include "server/common/caller.h"
#include "server/common/query.h"
#include "server/console/counter/cash_json.h"
#include "server/console/counter/handlers.h"
#include "server/console/counter/shift_view.h"

// Reading cash shifts, their movements and the daily reconciliation.

namespace chepiao::api::counter {
namespace {

constexpr auto kPageSizes = number_range{.least = 1, .most = 200, .otherwise = 50};
constexpr auto kDefaultPeriodDays = 31;
constexpr auto kPeriodDaysMax = 366;

result<std::optional<std::int64_t>> read_cursor(http::request const& request) {
  auto const text = request.query_value("cursor");
  if (!text) {
    return std::nullopt;
  }
  auto const number = parse_integer<std::int64_t>(*text);
  if (!number || *number < 1) return refuse(refusal_code::invalid_field, "cursor");
  return number;
}

// Cuts a page that was read with one row to spare, and returns its next_cursor as JSON.
template <typename Row>
std::string cut_page(std::vector<Row>& rows, std::size_t limit, std::int64_t Row::* key) {
  if (rows.size() <= limit) {
    return "null";
  }
  rows.pop_back();
  return fmt::format("\"{}\"", rows.back().*key);
}

handler_result shift_page(dependencies const& deps,
                          http::request const& request,
                          std::optional<account_id> clerk) {
  auto const limit = TRY(query_number(request, "limit", kPageSizes));
  auto query = shift_query{.clerk = clerk, .limit = limit + 1};
  query.after = TRY(read_cursor(request));
  if (auto const status = request.query_value("status")) {
    if (*status != "open" && *status != "closed") {
      return refuse(refusal_code::invalid_field, "status");
    }
    query.is_open = *status == "open";
  }
  auto const sort = request.query_value("sort").value_or("-opened_at");
  if (sort != "opened_at" && sort != "-opened_at") {
    return refuse(refusal_code::invalid_field, "sort");
  }
  query.oldest_first = sort == "opened_at";
  if (request.query_value("from")) {
    query.opened_from = deps.schedule.day_start(TRY(query_day(request, "from")));
  }
  if (request.query_value("until")) {
    query.opened_before = deps.schedule.day_start(TRY(query_day(request, "until")) + 1);
  }
  auto const reader = TRY(account_of(deps.accounts, request));
  auto shifts = deps.services.shifts.list(query);
  auto const next = cut_page(shifts, limit, &cash_shift::id);
  auto list = std::string{};
  for (auto const& each : with_totals(deps, std::move(shifts))) {
    list += list.empty() ? "" : ",";
    list += shift_json(deps, each, reader);
  }
  return private_json(200, fmt::format(R"({{"shifts":[{}],"next_cursor":{}}})", list, next));
}

std::string day_json(dependencies const& deps, cash_day const& day) {
  auto outside = std::string{};
  for (auto const& each : day.outside_by_staff) {
    outside += fmt::format(R"({}{{"staff":{},"amount":{}}})", outside.empty() ? "" : ",",
                           staff_json(deps, each.staff), money_json(each.amount, day.money));
  }
  auto miscounts = std::string{};
  auto shortage = minor_units{};
  auto surplus = minor_units{};
  for (auto const& each : day.miscounts) {
    shortage = shortage - std::min(each.difference, minor_units{});
    surplus += std::max(each.difference, minor_units{});
    miscounts += fmt::format(R"({}{{"shift_id":"{}","clerk":{},"difference":{}}})",
                             miscounts.empty() ? "" : ",", each.shift, staff_json(deps, each.clerk),
                             money_json(each.difference, day.money));
  }
  return fmt::format(R"({{"day":"{}","closed":{},"ledger":{},"in_shifts":{},)"
                     R"("agency_fares":{},"outside_shifts":{},"outside_by_staff":[{}],)"
                     R"("shortage":{},"surplus":{},"differences":[{}]}})",
                     to_text(day.day), day.is_closed, money_json(day.ledger, day.money),
                     money_json(day.in_shifts, day.money), money_json(day.agency_fares, day.money),
                     money_json(day.outside_shifts, day.money), outside,
                     money_json(shortage, day.money), money_json(surplus, day.money), miscounts);
}

}  // namespace

handler_result get_shift(dependencies const& deps, http::request const& request) {
  auto shift = TRY(visible_shift_in(deps, request));
  auto const reader = TRY(account_of(deps.accounts, request));
  return private_json(200, shift_json(deps, with_totals(deps, std::move(shift)), reader));
}

handler_result list_own_shifts(dependencies const& deps, http::request const& request) {
  return shift_page(deps, request, TRY(account_of(deps.accounts, request)));
}

handler_result list_all_shifts(dependencies const& deps, http::request const& request) {
  auto clerk = std::optional<account_id>{};
  if (auto const text = request.query_value("clerk")) {
    clerk = parse_customer_id(*text);
    if (!clerk) return refuse(refusal_code::invalid_field, "clerk");
  }
  return shift_page(deps, request, clerk);
}

handler_result list_shift_movements(dependencies const& deps, http::request const& request) {
  auto const shift = TRY(visible_shift_in(deps, request));
  auto const limit = TRY(query_number(request, "limit", kPageSizes));
  auto range = shift.range();
  if (auto const cursor = TRY(read_cursor(request))) {
    range.through = std::min(range.through, *cursor - 1);
  }
  auto const is_current = deps.services.reporting.catch_up();
  auto movements = deps.services.reporting.read([&](sql::connection& db) {
    return cash_movements_of(db, shift.clerk, shift.money, range, limit + 1);
  });
  auto const next = cut_page(movements, limit, &cash_movement::position);
  auto const shows_amounts = may_see_totals(deps, shift, TRY(account_of(deps.accounts, request)));
  return private_json(
      200, fmt::format(R"({{"movements":{},"next_cursor":{},"up_to_date":{}}})",
                       movements_json(deps, movements, shows_amounts), next, is_current));
}

handler_result get_reconciliation(dependencies const& deps, http::request const& request) {
  auto const day_of = [&](instant at) { return deps.schedule.today(at); };
  auto const until =
      request.query_value("until") ? TRY(query_day(request, "until")) : day_of(deps.time.now());
  auto const from = request.query_value("from") ? TRY(query_day(request, "from"))
                                                : until + (1 - kDefaultPeriodDays);
  if (from > until || until - from >= kPeriodDaysMax) {
    return refuse(refusal_code::invalid_field, "from");
  }
  auto const is_current = deps.services.reporting.catch_up();
  auto const closed = deps.services.shifts.closed_between(deps.schedule.day_start(from),
                                                          deps.schedule.day_start(until + 1));
  auto const days = deps.services.reporting.read([&](sql::connection& db) {
    auto out = reconcile_cash(db, deps.services.shifts, from, until, day_of);
    add_miscounts(out, db, closed, day_of);
    return out;
  });
  auto list = std::string{};
  for (auto const& each : days) {
    list += list.empty() ? "" : ",";
    list += day_json(deps, each);
  }
  return private_json(200, fmt::format(R"({{"days":[{}],"up_to_date":{}}})", list, is_current));
}

}  // namespace chepiao::api::counter
