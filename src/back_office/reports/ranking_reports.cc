// The reports whose rows are station pairs or trains, read from the breakdown cache.

#include <algorithm>
#include <array>
#include <iterator>

#include "back_office/reports/journey_sums.h"
#include "back_office/reports/report_fields.h"
#include "back_office/reports/report_parts.h"
#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

// In the order of the values of each breakdown_kind.
constexpr auto kSalesValues =
    std::array{fields::kTickets, fields::kRefundedTickets, fields::kRevenue};
constexpr auto kWaitlistValues = std::array{fields::kUnmet, fields::kRequested, fields::kWaiting};

bool has_station_filter(report_request const& request) {
  return !request.origins.empty() || !request.destinations.empty();
}

bool passes_station_filter(report_request const& request, std::uint64_t pair) {
  auto const admits = [](std::vector<station_id> const& wanted, station_id id) {
    return wanted.empty() || std::ranges::find(wanted, id) != wanted.end();
  };
  return admits(request.origins, origin_of(pair)) &&
         admits(request.destinations, destination_of(pair));
}

std::string train_title_of(report_sources const& from, service_id id) {
  auto title = recorded_train_title(from.db, id);
  auto const* const current = from.schedule.find(id);
  return title.empty() && current != nullptr ? train_title(current->numbers) : title;
}

report_row key_cells(report_sources const& from, breakdown_kind kind, std::uint64_t key) {
  auto const passes = report_label{"", "通票", "Passes"};
  if (kind == breakdown_kind::sales_by_train) {
    return {key == kPassesKey ? passes.name_zh + " " + passes.name_en
                              : train_title_of(from, static_cast<service_id>(key))};
  }
  if (key == kPassesKey) {
    return {passes, passes};
  }
  return {station_label(from.schedule, origin_of(key)),
          station_label(from.schedule, destination_of(key))};
}

// Sets the page. With a station filter it also sets the totals and clears the series, because the
// sums by day know no stations.
result<void> set_ranking(report_sources const& from,
                         report_request const& request,
                         breakdown_kind kind,
                         report& out) {
  auto const is_waitlist = kind == breakdown_kind::waitlist_by_pair;
  auto const& values = is_waitlist ? kWaitlistValues : kSalesValues;
  auto const sort = TRY(sort_key_in(values, request, is_waitlist ? "-unmet" : "-tickets"));
  auto query = breakdown_query{
      .range = {kind, is_waitlist ? currency{} : out.money, request.days.from, request.days.until},
      .order = {sort.index, sort.descending},
      .count = request.offset + request.limit};
  if (has_station_filter(request)) {
    query.matches = [&request](std::uint64_t pair) { return passes_station_filter(request, pair); };
  }
  auto const ranking = from.breakdowns.rank(from.db, query);

  out.page.fields = kind == breakdown_kind::sales_by_train
                        ? std::vector{fields::kTrain}
                        : std::vector{fields::kOrigin, fields::kDestination};
  std::ranges::copy(values, std::back_inserter(out.page.fields));
  for (auto i = request.offset; i < ranking.first.size(); ++i) {
    auto& row = out.page.rows.emplace_back(key_cells(from, kind, ranking.first[i].key));
    std::ranges::copy(ranking.first[i].values, std::back_inserter(row));
  }
  out.has_more = ranking.keys > query.count;
  if (has_station_filter(request)) {
    out.totals = {.fields = {values.begin(), values.end()},
                  .rows = {report_row(ranking.total.begin(), ranking.total.end())}};
    out.series.rows.clear();
  }
  return {};
}

struct waitlist_counts {
  std::int64_t requested = 0;
  std::int64_t served = 0;
  std::int64_t expired = 0;
  std::int64_t withdrawn = 0;

  void add(sql::statement const& row) {
    requested += row.integer(1);
    served += row.integer(2);
    expired += row.integer(3);
    withdrawn += row.integer(4);
  }
  report_row cells() const {
    auto const unmet = requested - served;
    return {unmet, requested, served, unmet - expired - withdrawn, expired, withdrawn};
  }
};

}  // namespace

result<void> build_sales_ranking(report_sources const& from,
                                 report_request const& request,
                                 report& out) {
  set_amount_sums(from, request, out);
  return set_ranking(from, request,
                     request.by == grouping::train ? breakdown_kind::sales_by_train
                                                   : breakdown_kind::sales_by_pair,
                     out);
}

result<void> build_unmet_demand(report_sources const& from,
                                report_request const& request,
                                report& out) {
  auto const periods = periods_of(request.days, request.period);
  auto sums = std::vector<waitlist_counts>(periods.size());
  auto total = waitlist_counts{};
  auto row = from.db.prepare(
      "SELECT day, requested, served, expired, withdrawn FROM waitlist_days "
      "WHERE day BETWEEN ? AND ?");
  for (fill(row, request.days.from.days, request.days.until.days); row.step();) {
    sums[period_index(periods, {value_at<std::int32_t>(row, 0)})].add(row);
    total.add(row);
  }
  using namespace fields;
  out.totals = {.fields = {kUnmet, kRequested, kServed, kWaiting, kExpired, kWithdrawn},
                .rows = {total.cells()}};
  out.series = period_table(out.totals.fields);
  for (auto i = std::size_t{0}; i < periods.size(); ++i) {
    add_period_row(out.series, periods[i], sums[i].cells());
  }
  return request.by == grouping::period
             ? set_page(out, out.series, request)
             : set_ranking(from, request, breakdown_kind::waitlist_by_pair, out);
}

}  // namespace chepiao::reports
