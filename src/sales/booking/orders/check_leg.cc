#include "sales/booking/orders/check_leg.h"

#include <algorithm>
#include <utility>

#include "sales/booking/state/recorded_route.h"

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

departure_state state_of(departure_row const* row) {
  if (row == nullptr) return {};
  return {.runs = stretch{row->runs_from, row->runs_to}, .status = row->status.get()};
}

leg_place open_place(timetable const& schedule,
                     service const& train,
                     departure_row const& row,
                     stretch stops,
                     place_class_id place_class) {
  auto const coaches = formation_run(schedule, train, &row).value();
  return {in_class(live_leg_of(train, journey_on(schedule, train, row.id, stops), state_of(&row)),
                   *schedule.formations[coaches].find(place_class), row.stock->counts().get()),
          coaches, &row};
}

result<leg_place> check_leg(book const& b,
                            point_of_sale const& at,
                            departure_id id,
                            stretch stops,
                            place_class_id wanted,
                            leg_field field,
                            presale_rule presale) {
  auto const& schedule = at.rules.schedule;
  auto const now = at.now;
  auto const* const train = schedule.find(id.service);
  if (train == nullptr || !schedule.runs(id)) {
    auto const* const known = b.find(id);  // one that has run may have no successor
    auto const has_run =
        known != nullptr &&
        (!known->stock || (recorded_route(*known) != nullptr && has_finished(*known, now)));
    return refuse(has_run ? refusal_code::departed : refusal_code::unknown_departure,
                  field("departure_id"));
  }
  if (!carries(*train, stops)) return refuse(refusal_code::not_served, field("from"));
  auto const* opened = b.find(id);
  auto const way = journey_on(schedule, *train, id, stops);
  auto leg = live_leg_of(*train, way, state_of(opened));
  if (presale == presale_rule::applies) {
    TRY(check_sale_period(at, leg, field));
  } else if (leg.has_left(now)) {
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
  if (is_stale) {  // its stops are not those of the timetable
    leg = live_leg_of(*train, way, {.status = opened->status.get()});
  }
  TRY(check_runs(leg, field));
  if (is_stale) {
    // A seat's number may mean another printed seat by now, even where the counts are the same.
    if (opened->live_tickets > 0) return refuse(refusal_code::not_on_sale, field("departure_id"));
    opened = nullptr;
  }
  return leg_place{
      in_class(leg, *seats, opened != nullptr ? opened->stock->counts().get() : nullptr), coaches,
      opened};
}

}  // namespace chepiao
