#include "server/common/bookable_legs.h"

#include <algorithm>

#include "sales/availability/coaches_run.h"
#include "sales/availability/live_status.h"
#include "sales/availability/published_leg.h"
#include "sales/offer/free_seats.h"
#include "sales/offer/price_party.h"

namespace chepiao::api {
namespace {

// As stretch_between() reads the two codes: the last boarding before the first alighting.
bool is_named(service const& run, stop_index from, stop_index to) {
  auto const boards_at = run.calls[std::to_underlying(from)].at;
  auto const alights_at = run.calls[std::to_underlying(to)].at;
  auto boarded = false;
  for (auto i = std::size_t{0}; i <= std::to_underlying(to); ++i) {
    auto const& c = run.calls[i];
    if (boarded && c.alights && c.at == alights_at) {
      return i == std::to_underlying(to);
    }
    if (c.boards && c.at == boards_at) {
      if (i > std::to_underlying(from)) {
        return false;
      }
      boarded = true;
    }
  }
  return false;
}

}  // namespace

bool legs_on_sale::operator()(departure_id id, stop_index from, stop_index to) const {
  auto const& run = schedule.services[std::to_underlying(id.service)];
  return boarding_day(run, id, from) <= last_day && is_named(run, from, to);
}

bool bookable_legs::operator()(departure_id id, stop_index from, stop_index to) const {
  if (!on_sale(id, from, to)) {
    return false;
  }
  auto const& schedule = on_sale.schedule;
  auto const& run = schedule.services[std::to_underlying(id.service)];
  if (start(run, id, from)) {
    return false;
  }
  auto const* const counts = seats.find(id);
  if (!status_of(counts, run, from, to).is_sold()) {
    return false;
  }
  auto const has_extras =
      std::ranges::any_of(members, [](auto const& who) { return !who.extras.empty(); });
  auto const left = places.of(run, id, counts);
  return std::ranges::any_of(
      coaches_run(schedule, run, counts).classes, [&](class_seats const& each) {
        return left.available(run, each, from, to) >= passengers &&
               price_of(places.rules.prices.on(id.day), schedule, run, from, to, each.place_class,
                        passenger_type::adult) &&
               (!has_extras ||
                has_room_for_extras(places.rules, published_leg(run, {id, from, to}, counts, each),
                                    members));
      });
}

}  // namespace chepiao::api
