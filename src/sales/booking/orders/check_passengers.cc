#include "sales/booking/orders/check_passengers.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sales/booking/orders/student_trips.h"
#include "sales/booking/state/recorded_route.h"
#include "sales/offer/passenger_rules.h"

namespace chepiao {
namespace {

bool is_shared(sale const& s, place_class_id place_class) {
  auto const n = std::to_underlying(place_class);
  auto const& classes = s.rules.schedule.place_classes;
  return n < classes.size() &&
         std::ranges::count(s.rules.limits.shared_document_classes, classes[n].code) > 0;
}

// What keeps somebody with this ticket from the leg. A ticket whose times are unknown keeps nobody
// from another train.
std::optional<refusal_id> conflict(book const& b,
                                   sale const& s,
                                   ticket_row const& t,
                                   leg_place const& leg) {
  auto const id = b.departure(t).id;
  if (id == leg.id) {
    auto const shared = is_shared(s, t.place_class) && is_shared(s, leg.seats->place_class);
    return shared ? std::nullopt : std::optional{refusal_code::ticket_exists};
  }
  auto const& schedule = s.rules.schedule;
  auto const held = times_of(schedule, b, t);
  auto const overlap =
      held && held->overlaps({schedule.departs_at(*leg.train, leg.id.day, leg.stops.from),
                              schedule.arrives_at(*leg.train, leg.id.day, leg.stops.to)});
  return overlap ? std::optional{refusal_code::journey_conflict} : std::nullopt;
}

std::optional<refusal_id> conflict(book const& b,
                                   sale const& s,
                                   document_hash document,
                                   std::span<leg_place const> legs,
                                   overlooked_tickets overlooked) {
  auto found = std::optional<refusal_id>{};
  auto const decided = [&] { return found == refusal_code::ticket_exists; };
  // In no order that means anything: the stronger of two reasons is told.
  b.visit_tickets_of(document, [&](std::uint32_t slot, ticket_row const& t) {
    for (auto i = std::size_t{0}; i < legs.size() && !decided() && !overlooked.contains(slot);
         ++i) {
      if (auto const no = conflict(b, s, t, legs[i])) {
        found = no;
      }
    }
    return !decided();
  });
  return found;
}

// On which days the student gets on trains, with these legs.
std::vector<service_day> days_with(book const& b,
                                   document_hash document,
                                   std::span<leg_place const> legs,
                                   overlooked_tickets overlooked) {
  auto days = b.habits().student_days(document);
  b.visit_tickets_of(document, [&](std::uint32_t slot, ticket_row const& t) {
    if (b.counts_trips(t) && overlooked.contains(slot)) {
      auto const day = std::ranges::find(days, b.departure(t).id.day + t.boards_after);
      if (day != days.end()) {
        days.erase(day);
      }
    }
    return true;
  });
  for (auto const& leg : legs) {
    days.push_back(boarding_day(*leg.train, leg.id, leg.stops.from));
  }
  std::ranges::sort(days);
  return days;
}

}  // namespace

bool are_trips_used_up(book const& b,
                       selling_rules const& rules,
                       passenger_ref const& who,
                       std::span<leg_place const> legs,
                       overlooked_tickets overlooked) {
  auto const most = trips_per_year(rules, who.type, who.category);
  if (most == 0) {
    return false;
  }
  auto const days = days_with(b, who.document, legs, overlooked);
  return std::ranges::any_of(legs, [&](leg_place const& leg) {
    auto const year = academic_year_of(boarding_day(*leg.train, leg.id, leg.stops.from));
    return trips_in(days, year, rules.limits.student_trip_days) > most;
  });
}

result<void> check_passengers(book const& b,
                              sale const& s,
                              std::span<passenger_ref const> party,
                              std::span<leg_place const> legs,
                              overlooked_tickets overlooked) {
  auto const field = [](std::size_t i, char const* name) {
    return "passengers[" + std::to_string(i) + "]." + name;
  };
  auto const watched =
      s.rules.limits.documents == sale_limits::document_rule::one_journey_at_a_time;
  for (auto i = std::size_t{0}; i < party.size(); ++i) {
    if (watched || party[i].pass) {  // a pass must not reserve seats that its holder cannot use
      if (auto const no = conflict(b, s, party[i].document, legs, overlooked)) {
        return refuse(*no, field(i, "document_number"));
      }
    }
    if (are_trips_used_up(b, s.rules, party[i], legs, overlooked)) {
      return refuse(refusal_code::student_trips_used_up, field(i, "type"));
    }
  }
  return {};
}

}  // namespace chepiao
