#include "sales/offer/live_leg.h"

#include <algorithm>
#include <utility>

#include "catalog/timetable/boarding_day.h"
#include "sales/command/refusals.h"
#include "sales/offer/free_seats.h"
#include "sales/offer/sale_start.h"

namespace chepiao {
namespace {

live_leg::obstacle obstacle_of(service const& train, stretch stops, departure_state const& state) {
  using enum live_leg::obstacle;
  auto const runs = state.runs.value_or(stops);
  auto const* const status = state.status;
  if (runs.from == runs.to) return cancelled;
  if (train.is_disputed ||
      (status != nullptr && (status->sales_closed || status->skips_all(train.calls.size())))) {
    return sales_closed;
  }
  if (status != nullptr && status->skips_either(stops.from, stops.to)) {
    return status->skips(stops.from) ? origin : destination;
  }
  return stops.from < runs.from || runs.to < stops.to ? origin : none;
}

}  // namespace

live_leg live_leg_of(service const& train,
                     direct_journey const& way,
                     departure_state const& state) {
  auto const station = [&](stop_index stop) { return train.calls[std::to_underlying(stop)].at; };
  return {.id = way.departure,
          .stops = {way.from, way.to},
          .train = &train,
          .scheduled = {station(way.from), station(way.to), way.departs, way.arrives},
          .travel_day = boarding_day(train, way.departure, way.from),
          .delay = state.status != nullptr ? state.status->delay_at(way.from) : seconds{},
          .blocked_by = obstacle_of(train, {way.from, way.to}, state)};
}

direct_journey journey_on(timetable const& schedule,
                          service const& train,
                          departure_id id,
                          stretch stops) {
  return {.departure = id,
          .from = stops.from,
          .to = stops.to,
          .departs = schedule.departs_at(train, id.day, stops.from),
          .arrives = schedule.arrives_at(train, id.day, stops.to)};
}

instant moved_hold_deadline(sale_limits const& limits, instant deadline, instant was, instant is) {
  auto const margin = std::min<milliseconds>(was - deadline, limits.web_cut_off);
  return std::min(deadline, is - margin);
}

result<void> check_sale_period(point_of_sale const& at, live_leg const& leg, leg_field field) {
  auto const days_ahead = leg.travel_day - at.today;
  auto const& limits = at.rules.limits;
  auto const has_ended = sales_end(at, leg) <= at.now;
  auto const has_left = has_ended && leg.has_left(at.now);
  // A service timed in a zone west of the operator's may still be to come on an earlier date.
  if (days_ahead < 0 && has_left) return refuse(refusal_code::past_date, field("departure_id"));
  if (days_ahead >= limits.presale_days) {
    return refuse(refusal_code::not_on_sale, field("departure_id"));
  }
  if (days_ahead + 1 == limits.presale_days &&
      sale_start{at.rules.schedule, limits, at.now}(*leg.train, leg.id, leg.stops.from)) {
    return refuse(refusal_code::not_on_sale_yet, field("departure_id"));
  }
  if (has_left) return refuse(refusal_code::departed, field("departure_id"));
  if (has_ended) return refuse(refusal_code::sales_closed, field("departure_id"));
  return {};
}

result<void> check_runs(live_leg const& leg, leg_field field) {
  switch (leg.blocked_by) {
    case live_leg::obstacle::none:
      return {};
    case live_leg::obstacle::cancelled:
      return refuse(refusal_code::departure_cancelled, field("departure_id"));
    case live_leg::obstacle::sales_closed:
      return refuse(refusal_code::sales_closed, field("departure_id"));
    case live_leg::obstacle::origin:
      return refuse(refusal_code::not_served, field("from"));
    case live_leg::obstacle::destination:
      return refuse(refusal_code::not_served, field("to"));
  }
  std::unreachable();
}

result<void> check_on_sale(point_of_sale const& at, live_leg const& leg, leg_field field) {
  TRY(check_sale_period(at, leg, field));
  return check_runs(leg, field);
}

std::int32_t offered_leg::load_permille(stretch part) const {
  if (counts == nullptr || seats->seats.empty()) return 0;
  auto const all = static_cast<std::int32_t>(seats->seats.size());
  // The counts may be those of larger coaches while a catalog version is being activated.
  auto const free = std::min<std::int32_t>(free_seats(counts, *seats, part.from, part.to), all);
  return (all - free) * 1000 / all;
}

}  // namespace chepiao
