#include "back_office/reports/journey_sums.h"

#include <array>
#include <utility>

#include "back_office/reporting/sum_table.h"
#include "platform/base/bytes.h"
#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

constexpr auto kCachedRoutesMax = std::size_t{200'000};
constexpr auto kUnroutedValues = std::to_array<std::string_view>({"value0", "value1", "value2"});

}  // namespace

journey_sums::journey_sums(sql::connection& db)
    : log_{db},
      select_route_{db.prepare("SELECT stations FROM report_routes WHERE day = ? AND service = ?")},
      replace_route_{db.prepare("REPLACE INTO report_routes VALUES (?, ?, ?)")},
      name_train_{db.prepare("INSERT INTO report_trains VALUES (?1, ?2) "
                             "ON CONFLICT DO UPDATE SET title = ?2 WHERE title != ?2")},
      add_unrouted_{db.prepare(adding_insert("unrouted_sums", 7, kUnroutedValues))},
      take_unrouted_{
          db.prepare("DELETE FROM unrouted_sums WHERE departure_day = ? AND service = ? RETURNING "
                     "from_stop, to_stop, kind, currency, day, value0, value1, value2")} {}

std::vector<station_id>& journey_sums::route_of(departure_id id) {
  if (routes_.size() > kCachedRoutesMax) {
    routes_.clear();
  }
  auto const [entry, is_new] = routes_.try_emplace(id);
  if (is_new) {
    if (fill(select_route_, id.day.days, id.service).step()) {
      for (auto in = byte_reader{select_route_.blob(0)}; !in.at_end();) {
        entry->second.push_back(in.get<station_id>());
      }
    }
    select_route_.reset();
  }
  return entry->second;
}

void journey_sums::set_route(departure_id id, itinerary const& run) {
  auto& stations = route_of(id);
  stations.clear();
  auto out = byte_writer{};
  for (auto const& stop : run.stops) {
    stations.push_back(stop.station.id);
    out.put(stop.station.id);
  }
  fill(replace_route_, id.day.days, id.service, out.bytes()).run();
  fill(name_train_, id.service, train_title(run.numbers)).run();
}

void journey_sums::describe(departure_id id, itinerary const& run) {
  if (!route_of(id).empty()) {
    return;
  }
  set_route(id, run);
  auto& row = take_unrouted_;
  for (fill(row, id.day.days, id.service); row.step();) {
    auto journey = journey_ref{id, value_at<stop_index>(row, 0), value_at<stop_index>(row, 1)};
    auto of = breakdown_day{.kind = value_at<breakdown_kind>(row, 2),
                            .money = {},
                            .day = {value_at<std::int32_t>(row, 4)}};
    row.text(3).copy(of.money.code.data(), of.money.code.size());
    resolve(journey);
    log_.add(of, {journey.pair, {row.integer(5), row.integer(6), row.integer(7)}});
    log_.add(of, {kUnknownPair, {-row.integer(5), -row.integer(6), -row.integer(7)}});
  }
  row.reset();
}

void journey_sums::resolve(journey_ref& journey) {
  if (journey.pair != kUnknownPair) {
    return;
  }
  auto const& stations = route_of(journey.departure);
  if (journey.from < journey.to && std::to_underlying(journey.to) < stations.size()) {
    journey.pair = pair_key(stations[std::to_underlying(journey.from)],
                            stations[std::to_underlying(journey.to)]);
  }
}

void journey_sums::add_to_pair(journey_ref& journey,
                               breakdown_day const& of,
                               breakdown_values const& values) {
  resolve(journey);
  log_.add(of, {journey.pair, values});
  if (journey.pair == kUnknownPair && route_of(journey.departure).empty()) {
    fill(add_unrouted_, journey.departure.day.days, journey.departure.service, journey.from,
         journey.to, of.kind, of.money, of.day.days, values[0], values[1], values[2])
        .run();
  }
}

void journey_sums::add_sale(journey_ref& journey,
                            currency money,
                            service_day day,
                            breakdown_values const& values) {
  add_to_pair(journey, {breakdown_kind::sales_by_pair, money, day}, values);
  log_.add({breakdown_kind::sales_by_train, money, day},
           {std::to_underlying(journey.departure.service), values});
}

void journey_sums::add_pass_sale(currency money, service_day day, std::int64_t revenue) {
  for (auto const kind : {breakdown_kind::sales_by_pair, breakdown_kind::sales_by_train}) {
    log_.add({kind, money, day}, {kPassesKey, {0, 0, revenue}});
  }
}

void journey_sums::add_waitlist(journey_ref& journey,
                                service_day day,
                                breakdown_values const& values) {
  add_to_pair(journey, {breakdown_kind::waitlist_by_pair, {}, day}, values);
}

std::string recorded_train_title(sql::connection& db, service_id service) {
  auto query = db.prepare("SELECT title FROM report_trains WHERE service = ?");
  return fill(query, service).step() ? std::string{query.text(0)} : std::string{};
}

}  // namespace chepiao::reports
