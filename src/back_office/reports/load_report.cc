// The report of load by segment, read from the tables of the departures board and from the record
// of past departures.

#include <algorithm>
#include <array>
#include <limits>
#include <optional>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "back_office/departure_board/board.h"
#include "back_office/departure_board/departure_rows.h"
#include "back_office/departure_board/unopened_departures.h"
#include "back_office/reports/past_departures.h"
#include "back_office/reports/report_fields.h"
#include "back_office/reports/report_parts.h"
#include "platform/db/values.h"
#include "platform/text/ascii.h"
#include "platform/text/typed_text.h"
#include "sales/command/refusals.h"

namespace chepiao::reports {
namespace {

report_cell permille_cell(std::int64_t part, std::int64_t whole) {
  return whole > 0 ? report_cell{part * 1000 / whole} : report_cell{};
}

report_label stop_label(departure_record const& departure, stop_index stop) {
  auto const& station = departure.route.run.stops.at(std::to_underlying(stop)).station;
  return {station.code, station.name, station.name_en};
}

// The last day on which the departures that nobody booked are those of the record.
std::optional<service_day> last_recorded_day(report_sources const& from) {
  return from.staff.records != nullptr ? past_departures{*from.staff.records}.last_day()
                                       : std::nullopt;
}

std::optional<departure_record> find_load_departure(report_sources const& from,
                                                    sql::connection& board,
                                                    departure_id id) {
  if (auto const last = last_recorded_day(from);
      last && id.day <= *last && !find_departure_record(board, id)) {
    return past_departures{*from.staff.records}.find(id);
  }
  return find_board_departure(board, from.schedule, id);
}

// The services with this number, now or earlier; sorted.
std::vector<service_id> services_numbered(report_sources const& from, std::string_view typed) {
  auto const wanted = compact_number(typed);
  auto const is_wanted = [&](auto const& number) {
    return equals_ignoring_case(compact_number({number.begin(), number.end()}), wanted);
  };
  auto out = std::set<service_id>{};
  auto const consider = [&](service_id id, std::string_view title) {
    if (is_wanted(title) || std::ranges::any_of(std::views::split(title, '/'), is_wanted))
      out.insert(id);
  };
  for (auto row = from.db.prepare("SELECT service, title FROM report_trains"); row.step();) {
    consider(value_at<service_id>(row, 0), row.text(1));
  }
  if (from.staff.records != nullptr) {
    for (auto const& [id, title] : past_departures{*from.staff.records}.titles()) {
      consider(id, title);
    }
  }
  for (auto const& each : from.schedule.services) {
    consider(each.id, train_title(each.numbers));
  }
  return {out.begin(), out.end()};
}

// The departures that a report covers.
class load_scope {
 public:
  load_scope(report_sources const& from, sql::connection& board, std::string_view train)
      : records_{from.staff.records},
        last_recorded_{last_recorded_day(from)},
        services_{train.empty() ? std::nullopt : std::optional{services_numbered(from, train)}},
        unopened_{board, from.schedule, services_ ? &*services_ : nullptr, last_recorded_} {}

  // A condition on the column `service`; empty for all services.
  std::string filter() const {
    if (!services_) return "";
    return services_->empty() ? " AND FALSE" : sql_filter("service", *services_);
  }

  std::vector<departure_capacity> unbooked_on(service_day day) {
    if (!last_recorded_ || day > *last_recorded_) return unopened_.on(day);
    auto recorded = past_departures{*records_}.on(day);
    std::erase_if(recorded, [this](departure_capacity const& each) {
      return services_ && !std::ranges::binary_search(*services_, each.service);
    });
    return unopened_.among(day, std::move(recorded));
  }

 private:
  back_office_db* records_;
  std::optional<service_day> last_recorded_;
  std::optional<std::vector<service_id>> services_;
  unopened_departures unopened_;
};

struct load_sums {
  std::int64_t departures = 0;
  std::int64_t sold_out = 0;
  std::int64_t tickets = 0;
  std::int64_t sold_segments = 0;
  std::int64_t seat_segments = 0;

  void add(sql::statement const& row) {
    departures += row.integer(0);
    sold_out += row.integer(1);
    tickets += row.integer(2);
    sold_segments += row.integer(3);
    seat_segments += row.integer(4);
  }
  void add(departure_capacity const& empty) {
    ++departures;
    seat_segments += empty.seat_segments;
  }
  report_row cells() const {
    return {permille_cell(sold_segments, seat_segments), departures, sold_out, tickets};
  }
};

void set_load_sums(sql::connection& db,
                   report_request const& request,
                   load_scope& scope,
                   report& out) {
  auto row = db.prepare(scope.filter().empty()
                            ? "SELECT departures, sold_out, tickets, sold_segments, seat_segments "
                              "FROM departure_days WHERE day = ?"
                            : "SELECT 1, peak >= seats, tickets, sold_segments, seat_segments "
                              "FROM departures WHERE day = ? AND seats > 0" +
                                  scope.filter());
  using namespace fields;
  out.totals.fields = {kLoad, kDepartures, kSoldOut, kTicketsOnBoard};
  out.series = period_table(out.totals.fields);
  auto total = load_sums{};
  for (auto const period : periods_of(request.days, request.period)) {
    auto sums = load_sums{};
    for (auto day = period.from; day <= period.until; day = day + 1, row.reset()) {
      for (fill(row, day.days); row.step();) {
        sums.add(row);
        total.add(row);
      }
      for (auto const& each : scope.unbooked_on(day)) {
        sums.add(each);
        total.add(each);
      }
    }
    add_period_row(out.series, period, sums.cells());
  }
  out.totals.rows = {total.cells()};
}

// The first `count` departures of the range. Each day is read from its index only as far as it
// improves on the days before.
std::vector<departure_id> ranked_departures(sql::connection& db,
                                            day_range days,
                                            load_scope& scope,
                                            std::string_view measure,
                                            bool descending,
                                            std::size_t count) {
  // The plus sign keeps a train's few departures from being searched in the index of loads.
  auto row = db.prepare(fmt::format(
      "SELECT {0}_permille, service, {0}_band FROM departures WHERE day = ? AND seats > 0{1} "
      "ORDER BY {3}{0}_band {2}",
      measure, scope.filter(), descending ? "DESC" : "ASC", scope.filter().empty() ? "" : "+"));
  auto const sign = descending ? -1 : 1;
  using rank = std::tuple<std::int64_t, std::int32_t, std::int64_t>;  // the least is the first
  auto heap = std::vector<rank>{};
  auto const admit = [&](rank const& next) {
    if (heap.size() == count) {
      if (next > heap.front()) return;
      std::ranges::pop_heap(heap);
      heap.pop_back();
    }
    heap.push_back(next);
    std::ranges::push_heap(heap);
  };
  auto const may_rank = [&](std::int64_t value, service_day day) {
    return heap.size() < count ||
           rank{sign * value, day.days, std::numeric_limits<std::int64_t>::min()} < heap.front();
  };
  for (auto day = days.from; day <= days.until; day = day + 1, row.reset()) {
    for (fill(row, day.days); row.step();) {
      auto const best_of_band =
          row.integer(2) * kLoadBandPermille + (descending ? kLoadBandPermille - 1 : 0);
      if (!may_rank(best_of_band, day)) break;
      admit({sign * row.integer(0), day.days, sign * row.integer(1)});
    }
    if (!may_rank(0, day)) continue;
    for (auto const& each : scope.unbooked_on(day)) {
      admit({0, day.days, sign * std::int64_t{std::to_underlying(each.service)}});
    }
  }
  std::ranges::sort_heap(heap);
  auto out = std::vector<departure_id>{};
  out.reserve(heap.size());
  for (auto const& [value, day, service] : heap) {
    out.push_back({static_cast<service_id>(sign * service), {day}});
  }
  return out;
}

report_row departure_cells(departure_record const& departure) {
  auto const sums = occupancy_of(departure);
  auto const has_route = !departure.route.run.stops.empty();
  auto const end = [&](stop_index stop) {
    return has_route ? report_cell{stop_label(departure, stop)} : report_cell{};
  };
  return {to_text(departure.id.day),    train_title(departure.route.run.numbers),
          end(departure.runs_from),     end(departure.runs_to),
          std::int64_t{departure.sold}, sums.seats,
          sums.peak_permille(),         sums.load_permille(),
          to_text(departure.id)};
}

result<void> set_departures(report_sources const& from,
                            sql::connection& board,
                            report_request const& request,
                            load_scope& scope,
                            report& out) {
  using namespace fields;
  constexpr auto kSortable = std::array{kPeak, kLoad};
  auto const sort = TRY(sort_key_in(kSortable, request, "-peak_permille"));
  auto const end = request.offset + request.limit;
  auto const ids = ranked_departures(board, request.days, scope, sort.index == 0 ? "peak" : "load",
                                     sort.descending, end + 1);
  out.page.fields = {kDate,  kTrain, kOrigin, kDestination, kTicketsOnBoard,
                     kSeats, kPeak,  kLoad,   kDeparture};
  out.has_more = ids.size() > end;
  for (auto i = request.offset; i < std::min(end, ids.size()); ++i) {
    auto departure = find_load_departure(from, board, ids[i]);
    if (!departure) {  // release 0.1.0 sold it, and nothing names its route
      departure = find_departure_record(board, ids[i]);
    }
    if (departure) {
      out.page.rows.push_back(departure_cells(*departure));
    }
  }
  return {};
}

result<void> set_segments(report_sources const& from,
                          sql::connection& board,
                          report_request const& request,
                          departure_id id,
                          report& out) {
  auto departure = find_load_departure(from, board, id);
  if (!departure) return refuse(refusal_code::unknown_departure, "departure");
  out.subject = train_title(departure->route.run.numbers) + " " + to_text(id.day);
  std::erase_if(departure->classes, [&](class_occupancy const& each) {
    return request.place_class && each.place_class != *request.place_class;
  });
  using namespace fields;
  auto const sums = occupancy_of(*departure);
  out.totals = {.fields = {kLoad, kPeak, kSeats},
                .rows = {{permille_cell(sums.sold_segments, sums.seat_segments),
                          permille_cell(sums.peak, sums.seats), sums.seats}}};
  auto table =
      report_table{.fields = {kOrigin, kDestination, kPassengers, kSeats, kLoad}, .rows = {}};
  for (auto stop = std::to_underlying(departure->runs_from);
       stop < std::to_underlying(departure->runs_to); ++stop) {
    auto sold = std::int64_t{0};
    for (auto const& each : departure->classes) {
      sold += each.sold.at(stop);
    }
    table.rows.push_back({stop_label(*departure, stop_index{stop}),
                          stop_label(*departure, static_cast<stop_index>(stop + 1)), sold,
                          sums.seats, permille_cell(sold, sums.seats)});
  }
  return set_page(out, std::move(table), request);
}

}  // namespace

result<void> build_load(report_sources const& from, report_request const& request, report& out) {
  return from.board.read([&](sql::connection& board) {
    if (request.departure) {
      return set_segments(from, board, request, *request.departure, out);
    }
    auto scope = load_scope{from, board, request.train};
    set_load_sums(board, request, scope, out);
    return request.by == grouping::period ? set_page(out, out.series, request)
                                          : set_departures(from, board, request, scope, out);
  });
}

}  // namespace chepiao::reports
