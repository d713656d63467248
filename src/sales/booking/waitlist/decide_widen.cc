#include <algorithm>
#include <ranges>
#include <set>
#include <utility>
#include <vector>

#include "catalog/timetable/call_times.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/search.h"
#include "sales/booking/decide.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/orders/order_pricing.h"
#include "sales/booking/waitlist/check_wish.h"
#include "sales/booking/waitlist/waiting_seats.h"
#include "sales/live_catalog/itinerary_of.h"
#include "sales/offer/fares.h"
#include "sales/offer/passenger_rules.h"

namespace chepiao {
namespace {

std::vector<passenger_ref> people_of(waiting_row const& row) {
  auto out = std::vector<passenger_ref>{};
  for (auto const& who : row.passengers) {
    out.push_back(waiting_member(who));
  }
  return out;
}

// What of a wish an added train must have, too.
struct wanted_journey {
  station_id from{};
  station_id to{};
  service_day boards_on;
  place_class_id place_class{};
  bool standing = false;
  friend auto operator<=>(wanted_journey const&, wanted_journey const&) = default;
};

// Nothing for a wish of release 0.1.0 whose train has left the timetable.
std::optional<leg_facts> leg_wished(timetable const& schedule, waiting_wish const& wish) {
  auto const* const train = schedule.find(wish.departure.service);
  if (wish.leg || train == nullptr || std::to_underlying(wish.to) >= train->calls.size()) {
    return wish.leg;
  }
  return leg_of(schedule, *train, wish.departure.day, wish.from, wish.to);
}

// A new service is not a new train if it took over a day of another, or a wished departure.
bool is_added_for(timetable const& schedule, waiting_row const& row, departure_id id) {
  auto const& run = *schedule.find(id.service);
  auto const& key = run.key;
  auto const was_this_train = [&](service const& old) {
    return usual_lasting_key(old) == lasting_key_of(run, id.day);
  };
  return std::to_underlying(id.service) >= row.added->known && base_key(key) == key &&
         std::ranges::find(row.wishes, id, &waiting_wish::departure) == row.wishes.end() &&
         std::ranges::none_of(schedule.services | std::views::take(row.added->known),
                              was_this_train);
}

// In the order of the wishes, each once.
std::vector<wanted_journey> journeys_of(timetable const& schedule, waiting_row const& row) {
  auto out = std::vector<wanted_journey>{};
  auto seen = std::set<wanted_journey>{};
  for (auto const& wish : row.wishes) {
    auto const leg = leg_wished(schedule, wish);
    if (!leg || schedule.find(leg->from.station.id) == nullptr ||
        schedule.find(leg->to.station.id) == nullptr) {
      continue;
    }
    auto const one =
        wanted_journey{.from = leg->from.station.id,
                       .to = leg->to.station.id,
                       .boards_on = schedule.local_date(leg->from.station.id, leg->from.at),
                       .place_class = wish.place_class,
                       .standing = wish.standing};
    if (seen.insert(one).second) {
      out.push_back(one);
    }
  }
  return out;
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, widen_waitlist const&, instant now) {
  auto const& schedule = s.rules.schedule;
  auto const slot = b.waitlist().to_widen(schedule.services.size());
  if (!slot) {
    return outcome{};
  }
  auto const& row = *b.waitlist().find(*slot);
  auto out = order_widened{.order = b.order(*slot).id,
                           .known = static_cast<std::uint32_t>(schedule.services.size()),
                           .wishes = {}};
  auto const people = people_of(row);
  auto const at = point_of_sale{s.rules, {kWaitlistChannel, now}};
  auto const passes = passes_of(b, people);
  auto const* const fare = find_fare(*s.rules.products, row.passengers.front().offer->product.code);
  auto const promo = b.promos().use_of(*slot).transform(
      [&](promo_use const& use) { return whole_promo(b.promos().find(use.code)->definition); });
  auto const until = waiting_limit{.before = row.added->before, .moment = row.added->moment};
  auto const wishes_max = static_cast<std::size_t>(s.rules.limits.waitlist.wishes_per_request_max);
  for (auto const& wanted : journeys_of(schedule, row)) {
    for (auto const& way :
         direct_journeys(schedule, {wanted.from}, {wanted.to}, wanted.boards_on)) {
      if (fare == nullptr || fare->capacity || !is_added_for(schedule, row, way.departure) ||
          row.wishes.size() + out.wishes.size() >= wishes_max) {
        continue;
      }
      auto checked = check_wish(b, at,
                                {.departure = way.departure,
                                 .from = way.from,
                                 .to = way.to,
                                 .place_class = wanted.place_class,
                                 .standing = wanted.standing},
                                {people, passes, promo ? &*promo : nullptr}, *fare, until, {});
      if (checked && price_of_party(checked->wish) <= row.deposit) {
        out.wishes.push_back(std::move(checked->wish));
      }
    }
  }
  return outcome{.events = {std::move(out)}, .answer = {}};
}

}  // namespace chepiao
