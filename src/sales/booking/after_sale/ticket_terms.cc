#include "sales/booking/after_sale/ticket_terms.h"

#include <chrono>
#include <utility>

#include "catalog/timetable/boarding_day.h"
#include "catalog/timetable/end_of_day.h"
#include "platform/base/check.h"
#include "sales/command/expected_times.h"

namespace chepiao {
namespace {

// No run in a timetable takes longer (timetable_builder::kLatestTimeS).
constexpr auto kLongestRunDays = 14;

// Somebody whose train was moved earlier may find out only at the station.
constexpr auto kEarlyTrainGrace = std::chrono::hours{1};

}  // namespace

ticket_terms terms_of(timetable const& schedule,
                      departure_id id,
                      stretch stops,
                      std::uint8_t boards_after,
                      minor_units price,
                      std::uint8_t marks) {
  auto const known = marks_of(marks);
  CHECK(known.has_value());
  auto out = ticket_terms{.price = price,
                          .departs = schedule.day_start(id.day + (kLongestRunDays + 1)),
                          .travel_day_ends = schedule.day_start(id.day + (kLongestRunDays + 1)),
                          .travel_day = id.day + boards_after,
                          .marks = *known};
  auto const* const train = schedule.find(id.service);
  if (train == nullptr || std::to_underlying(stops.to) >= train->calls.size()) {
    return out;
  }
  out.from = train->calls[std::to_underlying(stops.from)].at;
  out.to = train->calls[std::to_underlying(stops.to)].at;
  out.departs = schedule.departs_at(*train, id.day, stops.from);
  out.travel_day_ends = end_of_day(schedule, out.from, out.travel_day);
  return out;
}

ticket_terms terms_of(timetable const& schedule,
                      book const& b,
                      order_row const& o,
                      std::size_t index) {
  auto const& t = b.ticket(o, index);
  auto out =
      terms_of(schedule, b.departure(t).id, {t.from, t.to}, t.boards_after, t.price(), t.marks());
  auto const route = b.route_of(o, index);
  if (auto const& leg = route.current();
      !leg.numbers.empty() && schedule.find(leg.from.station.id) != nullptr) {
    out.from = leg.from.station.id;
    out.to = leg.to.station.id;
    out.departs = leg.from.at + route.status.departure_delay;
    out.travel_day_ends = end_of_day(schedule, out.from, out.travel_day);
  }
  return out;
}

instant fee_free_until(book const& b, order_row const& o, std::size_t index) {
  auto const& t = b.ticket(o, index);
  auto const& row = b.departure(t);
  if (!row.stock) {
    return {};
  }
  // Whoever cannot take the train has until its departure is closed.
  if (t.place == ticket_place::none || !row.carries(t.from, t.to)) {
    return instant::max();
  }
  if (!b.is_fee_free(o, index)) {
    return {};
  }
  if (b.notified_missed(o, index) || (row.status && row.status->skips_either(t.from, t.to))) {
    return instant::max();
  }
  auto const route = b.route_of(o, index);
  auto const leaves = expected_departure(route);
  return leaves < route.sold.from.at ? route.sold.from.at + kEarlyTrainGrace : leaves;
}

instant used_from(book const& b, ticket_id id) {
  auto const& o = b.order(id.order);
  if (!b.ticket(id).checked_in) return instant::max();
  auto const rights = b.rights_of(o, id.index);
  if (rights.is_kept) return instant::max();
  return rights.may_alight ? expected_departure(b.route_of(o, id.index)) : instant{};
}

after_sale_rules const* rules_of(selling_rules const& rules, ticket_row const& t) {
  return rules.after_sale == nullptr ? nullptr : rules.after_sale->find(t.rules());
}

}  // namespace chepiao
