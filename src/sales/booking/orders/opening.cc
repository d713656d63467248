#include "sales/booking/orders/opening.h"

#include <algorithm>
#include <utility>

#include "sales/live_catalog/itinerary_of.h"

namespace chepiao {

std::uint16_t standing_places(selling_rules const& rules, class_seats const& of) {
  auto const n = std::to_underlying(of.place_class);
  auto const& classes = rules.schedule.place_classes;
  return n < classes.size()
             ? standing_cap(rules.limits, of.seats.size(), classes[n].standing_percent)
             : std::uint16_t{0};
}

std::vector<departure_opened::class_stock> stock_of(selling_rules const& rules,
                                                    formation const& made_up) {
  auto out = std::vector<departure_opened::class_stock>{};
  for (auto const& c : made_up.classes) {
    out.push_back(
        {c.place_class, static_cast<std::uint16_t>(c.seats.size()), standing_places(rules, c)});
  }
  return out;
}

departure_opened opening_of(selling_rules const& rules, service const& train, departure_id id) {
  auto const& schedule = rules.schedule;
  auto const last_stop = stop_index{train.segments()};
  return {.departure = id,
          .stops = static_cast<std::uint16_t>(train.calls.size()),
          .layout = schedule.layout_hash(train),
          .classes = stock_of(rules, schedule.formation_of(train)),
          .closes_at = schedule.arrives_at(train, id.day, last_stop) + rules.limits.close_after,
          .route = itinerary_of(schedule, train, id.day)};
}

void add_openings(selling_rules const& rules,
                  std::span<leg_place const> places,
                  std::vector<event>& events) {
  for (auto i = std::size_t{0}; i < places.size(); ++i) {
    auto const before = places.first(i);
    if (places[i].opened == nullptr &&
        std::ranges::find(before, places[i].id, &leg_place::id) == before.end()) {
      events.emplace_back(opening_of(rules, *places[i].train, places[i].id));
    }
  }
}

}  // namespace chepiao
