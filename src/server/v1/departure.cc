#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "catalog/timetable/english_name.h"
#include "catalog/timetable/service_mode.h"
#include "contract/search.h"
#include "sales/availability/coaches_run.h"
#include "sales/availability/live_status.h"
#include "sales/availability/published_leg.h"
#include "sales/event/itinerary.h"
#include "sales/live_catalog/ride.h"
#include "sales/offer/extra_seats.h"
#include "server/common/leg_status_text.h"
#include "server/common/service_labels.h"
#include "server/common/stretch.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/station_json.h"
#include "server/v1/endpoints.h"

// A departure with its stops and coaches, and its seat maps.

namespace chepiao::api::v1 {
namespace {

// What was announced, and which stops are served.
struct departure_state {
  departure_status announced;
  stretch runs;

  bool serves(stop_index stop) const {
    return runs.from < runs.to && runs.from <= stop && stop <= runs.to && !announced.skips(stop);
  }
  bool is_late() const {
    for (auto i = std::to_underlying(runs.from); i <= std::to_underlying(runs.to); ++i) {
      auto const stop = stop_index{i};
      if (serves(stop) &&
          std::max(announced.delay_at(stop), announced.arrival_delay_at(stop)) > seconds{0}) {
        return true;
      }
    }
    return false;
  }
};

departure_state state_of(free_counts const* counts, service const& run) {
  auto const status = announced_status(counts, run);
  return {.announced = status ? *status : departure_status{}, .runs = running_part(counts, run)};
}

contract::Stop departure_stop_json(timetable const& schedule,
                                   known_departure const& departure,
                                   departure_state const& state,
                                   std::size_t index) {
  auto const& run = *departure.run;
  auto const& here = run.calls[index];
  auto const& at = *schedule.find(here.at);
  auto const stop = stop_index{static_cast<std::uint16_t>(index)};
  auto const has_arrival = index > 0 && here.arrives_s != kNoTime;
  auto const has_departure = index + 1 < run.calls.size() && here.departs_s != kNoTime;
  auto const arrives = schedule.arrives_at(run, departure.id.day, stop);
  auto const departs = schedule.departs_at(run, departure.id.day, stop);
  auto const is_served = state.serves(stop);
  auto const delay = is_served ? state.announced.delay_at(stop) : seconds{0};
  auto const arrival_delay = is_served ? state.announced.arrival_delay_at(stop) : seconds{0};
  auto const local = [&](bool exists, instant when) -> std::optional<contract::timestamp> {
    if (!exists) return std::nullopt;
    return contract::timestamp{when, schedule.utc_offset(here.at, when)};
  };
  return {.code = at.code,
          .name = at.name,
          .name_en = english_name(at),
          .arrives_at = local(has_arrival, arrives),
          .departs_at = local(has_departure, departs),
          .status = status_name(!is_served, std::max(delay, arrival_delay) > seconds{0}),
          .expected_arrives_at = local(has_arrival, arrives + arrival_delay),
          .expected_departs_at = local(has_departure, departs + delay),
          .platform = contract::unless_empty(state.announced.platform_at(stop)),
          .distance_km = contract::only_if(run.distance_usable && here.distance_m != kNoDistance,
                                           (std::int64_t{here.distance_m} + 500) / 1000),
          .boards = here.boards,
          .alights = here.alights};
}

void describe_formation(contract::Departure& out,
                        timetable const& schedule,
                        formation const& train) {
  for (auto const& each : train.coaches) {
    out.coaches.push_back({.number = each.number, .type = each.type_name, .classes = {}});
  }
  for (auto const& each : train.classes) {
    auto const& named = schedule.place_classes[std::to_underlying(each.place_class)];
    out.classes.push_back({.class_ = named.code,
                           .name = named.name_zh,
                           .name_en = named.name_en,
                           .seats = each.seats.size()});
    for (auto i = std::size_t{0}; i < out.coaches.size(); ++i) {
      if (std::ranges::any_of(each.seats, [i](seat const& one) { return one.coach == i; })) {
        out.coaches[i].classes.emplace_back(named.code);
      }
    }
  }
}

result<contract::Departure> get_departure(public_context const& c) {
  auto const departure = TRY(departure_of(c.schedule, c.path(), "id"));
  auto const& [id, run] = departure;
  auto const* const counts = c.inventory.seats().find(id);
  auto const& train = coaches_run(c.schedule, *run, counts);
  auto const state = state_of(counts, *run);
  auto const is_reported_cancelled = state.announced.skips_all(run->calls.size());
  auto const runs = state.runs.from < state.runs.to && !is_reported_cancelled;
  auto const now = c.time.now();
  auto const whole =
      published_leg(c.schedule, c.inventory.seats(), id, {{}, stop_index{run->segments()}});
  auto const is_closed = state.announced.sales_closed || run->is_disputed;
  auto const on_sale =
      runs && !is_closed &&
      check_sale_period({c.version.rules, {sales_channel::web, now}}, whole).has_value();
  auto out =
      contract::Departure{.departure_id = to_text(id),
                          .date = id.day,
                          .service = run->numbers.empty() ? run->key : train_title(run->numbers),
                          .mode = name_of(mode_of(c.schedule, *run)),
                          .numbers = contract::list_of(run->numbers),
                          .kind = run->kind,
                          .formation = train.name,
                          .status = status_name(!runs, state.is_late()),
                          .sales_closed = is_closed || is_reported_cancelled,
                          .stops = {},
                          .classes = {},
                          .coaches = {},
                          .on_sale = on_sale,
                          .formation_assumed = train.assumed,
                          .fares_assumed = c.catalog.prices().assumed,
                          .number_assumed = run->number_assumed};
  auto labels = service_labels_of(c.schedule, id.service);
  out.title = std::move(labels.title);
  out.line = std::move(labels.line);
  out.carrier = std::move(labels.carrier);
  for (auto i = std::size_t{0}; i < run->calls.size(); ++i) {
    out.stops.push_back(departure_stop_json(c.schedule, departure, state, i));
  }
  describe_formation(out, c.schedule, train);
  return out;
}

struct seat_map_request {
  known_departure departure;
  stretch_of_stops stops;
  formation const& train;
  class_seats const& places;
  std::vector<extra_seat> kept;
};

// They are anybody's once no other seat is free.
void mark_kept_seats(seat_map_request const& request, contract::SeatMap& map) {
  auto all = std::vector<contract::Seat*>{};
  for (auto& coach : map.coaches) {
    for (auto& each : coach.seats) all.push_back(&each);
  }
  auto const is_free = [&](extra_seat const& each) {
    return all[std::to_underlying(each.seat)]->status == "free";
  };
  if (std::ranges::count_if(request.kept, is_free) == std::int64_t{map.free}) return;
  for (auto const& [seat, extra] : request.kept) {
    all[std::to_underlying(seat)]->kept_for = {.code = extra->name.code,
                                               .name = extra->name.name_zh,
                                               .name_en = extra->name.name_en,
                                               .category = category_name(extra->category)};
  }
}

result<contract::SeatMap> seat_map_json(timetable const& schedule,
                                        seat_map_request const& request,
                                        seat_map_view const& map) {
  auto const station_at = [&](stop_index stop) {
    return station_ref_json(
        *schedule.find(request.departure.run->calls[std::to_underlying(stop)].at));
  };
  auto taken = std::size_t{0};
  for (auto const word : map.taken) {
    taken += static_cast<std::size_t>(std::popcount(word));
  }
  auto out = contract::SeatMap{
      .departure_id = to_text(request.departure.id),
      .from = station_at(request.stops.from),
      .to = station_at(request.stops.to),
      .class_ = schedule.place_classes[std::to_underlying(request.places.place_class)].code,
      .seats = map.seats,
      .free = map.seats - taken,
      .waiting = map.waiting,
      .coaches = {}};
  auto const& seats = request.places.seats;  // in order of coach
  for (auto i = std::size_t{0}; i < seats.size(); ++i) {
    auto const& each = seats[i];
    if (i == 0 || seats[i - 1].coach != each.coach) {
      auto const& next = request.train.coaches[each.coach];
      out.coaches.push_back({.number = next.number, .type = next.type_name, .seats = {}});
    }
    auto const is_taken = i / 64 < map.taken.size() && (map.taken[i / 64] >> i % 64 & 1U) != 0;
    out.coaches.back().seats.push_back({.label = each.label,
                                        .row = each.row,
                                        .column = each.column,
                                        .position = api::text_of(each.position),
                                        .status = is_taken ? "taken" : "free"});
  }
  mark_kept_seats(request, out);
  return out;
}

async_result<contract::SeatMap> get_seats(public_context const& c,
                                          result<contract::GetSeatsQuery> const& input) {
  auto const departure = TRY(departure_of(c.schedule, c.path(), "id"));
  auto const& run = *departure.run;
  auto const query = TRY(input);
  auto const wanted = TRY(class_called(c.schedule, query.class_, "class"));
  auto const& train = coaches_run(c.schedule, run, c.inventory.seats().find(departure.id));
  auto const* const places = train.find(wanted);
  if (places == nullptr) return refuse(refusal_code::unknown_class, "class");
  auto const stops = TRY(stretch_between(c.schedule, run, query.from, query.to, ""));
  auto const ride = product_ride{c.schedule, run, stops.from, stops.to, wanted};
  auto const request = seat_map_request{departure, stops, train, *places,
                                        extra_seats(c.catalog.products, train, *places, &ride)};
  auto const start = [&](auto done) {
    c.inventory.seat_map(departure.id, wanted, stops.from, stops.to, std::move(done),
                         stations_of(run, stops.from, stops.to));
  };
  return async_result<seat_map_view>::from(start).then([&c, request](seat_map_view found) {
    // A long train is 100 kB of text: the thread that decides has seats to sell.
    return c.run_on(pool_name::readers, [&c, request, map = std::move(found)] {
      return seat_map_json(c.schedule, request, map);
    });
  });
}

}  // namespace

void add_departure_endpoints(endpoint_table& table) {
  table.add<op::getDeparture>(get_departure);
  table.add<op::getSeats>(get_seats);
}

}  // namespace chepiao::api::v1
