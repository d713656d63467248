#include "sales/booking/check_leg.h"

#include <algorithm>
#include <utility>

#include "sales/booking/recorded_route.h"

namespace chepiao {
namespace {

bool carries(service const& train, stretch s) {
  auto const from = std::to_underlying(s.from);
  auto const to = std::to_underlying(s.to);
  return from < to && to < train.calls.size() && train.calls[from].boards &&
         train.calls[to].alights;
}

// A train that has set out does not follow every catalog version, and the timetable would then
// promise another number, times or seats than it has.
bool keeps_an_older_run(timetable const& schedule,
                        service const& train,
                        departure_row const& row,
                        bool is_stale,
                        instant now) {
  if (recorded_route(row) == nullptr) {
    return false;
  }
  auto const has_left =
      recorded_departure(row, {}) <= now || schedule.departs_at(train, row.id.day, {}) <= now;
  auto const has_same_rights = [](itinerary_stop const& stop, call const& at) {
    return stop.boards == at.boards && stop.alights == at.alights;
  };
  return has_left && (is_stale || !has_recorded_times(schedule, train, row) ||
                      row.route.run->numbers != train.numbers ||
                      !std::ranges::equal(row.route.run->stops, train.calls, has_same_rights));
}

}  // namespace

std::optional<std::uint32_t> formation_run(timetable const& schedule,
                                           service const& train,
                                           departure_row const* row) {
  if (row == nullptr || !row->stock || row->stock->formation().empty()) {
    return train.formation;
  }
  return schedule.formation_called(row->stock->formation());
}

bool is_as_opened(timetable const& schedule, service const& train, departure_row const& row) {
  auto const coaches = formation_run(schedule, train, &row);
  return coaches && schedule.layout_hash(train, *coaches) == row.layout;
}

result<leg_place> check_leg(book const& b,
                            sale const& s,
                            departure_id id,
                            stretch stops,
                            place_class_id wanted,
                            instant now,
                            leg_field field,
                            seconds grace) {
  auto const& schedule = s.rules.schedule;
  auto const* const train = schedule.find(id.service);
  if (train == nullptr || !schedule.runs(id)) {
    return refuse(refusal_code::unknown_departure, field("departure_id"));
  }
  if (!carries(*train, stops)) return refuse(refusal_code::not_served, field("from"));
  auto const days_ahead = boarding_day(*train, id, stops.from) - schedule.today(now);
  auto const* opened = b.find(id);
  auto const leaves =
      schedule.departs_at(*train, id.day, stops.from) + announced_delay(opened, stops.from) + grace;
  // A service timed in a zone west of the operator's may still be to come on an earlier date.
  if (days_ahead < 0 && now >= leaves) {
    return refuse(refusal_code::past_date, field("departure_id"));
  }
  if (days_ahead >= s.rules.limits.presale_days) {
    return refuse(refusal_code::not_on_sale, field("departure_id"));
  }
  if (days_ahead + 1 == s.rules.limits.presale_days) {
    auto const time = sale_time(s.rules.limits, train->calls[std::to_underlying(stops.from)].at);
    if (now < schedule.day_start(schedule.today(now)) + time) {
      return refuse(refusal_code::not_on_sale_yet, field("departure_id"));
    }
  }
  if (leaves <= now) {
    return refuse(refusal_code::departed, field("departure_id"));
  }
  auto const is_stale =
      opened != nullptr && opened->stock && !is_as_opened(schedule, *train, *opened);
  auto const coaches = is_stale ? train->formation : *formation_run(schedule, *train, opened);
  auto const* const seats = schedule.formations[coaches].find(wanted);
  if (seats == nullptr) return refuse(refusal_code::unknown_class, field("class"));
  // A timetable that moved a run's end past its closing does not bring it back.
  if (opened != nullptr && !opened->stock) {
    return refuse(refusal_code::departed, field("departure_id"));
  }
  if (opened != nullptr && opened->is_cancelled()) {
    return refuse(refusal_code::departure_cancelled, field("departure_id"));
  }
  if (opened != nullptr && keeps_an_older_run(schedule, *train, *opened, is_stale, now)) {
    return refuse(has_finished(*opened, now) ? refusal_code::departed : refusal_code::not_on_sale,
                  field("departure_id"));
  }
  auto const* const status = opened != nullptr ? opened->status.get() : nullptr;
  if (status != nullptr && (status->sales_closed || status->skips_all(opened->stops))) {
    return refuse(refusal_code::sales_closed, field("departure_id"));
  }
  if (status != nullptr && status->skips_either(stops.from, stops.to)) {
    return refuse(refusal_code::not_served, field(status->skips(stops.from) ? "from" : "to"));
  }
  if (is_stale) {
    // A seat's number may mean another printed seat by now, even where the counts are the same.
    if (opened->live_tickets > 0) return refuse(refusal_code::not_on_sale, field("departure_id"));
    opened = nullptr;
  }
  if (opened != nullptr && !opened->carries(stops.from, stops.to)) {
    return refuse(refusal_code::not_served, field("from"));
  }
  return leg_place{.id = id,
                   .stops = stops,
                   .train = train,
                   .coaches = coaches,
                   .seats = seats,
                   .opened = opened};
}

}  // namespace chepiao
