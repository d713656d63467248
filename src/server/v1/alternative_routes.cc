#include "server/v1/alternative_routes.h"

#include <algorithm>
#include <chrono>
#include <span>
#include <utility>

#include "catalog/timetable/search.h"
#include "sales/availability/live_timetable.h"
#include "sales/command/expected_times.h"
#include "sales/live_catalog/itinerary_of.h"
#include "server/common/bookable_legs.h"
#include "server/common/journey_offers.h"
#include "server/common/leg_facts_text.h"
#include "server/v1/journey_wish.h"

namespace chepiao::api::v1 {
namespace {

bool is_same_ride(journey_leg const& a, journey_leg const& b) {
  return a.departure == b.departure && a.from == b.from && a.to == b.to;
}

bool can_keep_for(journey_leg const& booked, journey_leg const& planned) {
  return booked.state != leg_state::lost && is_same_ride(booked, planned);
}

// Some rules allow a change after departure, so a journey whose trains have all left is open whole.
std::size_t first_open_leg_of(party_journey const& journey, instant now) {
  if (journey.remedies) return journey.remedies->first_open_leg;
  auto const open = std::ranges::find_if(
      journey.legs, [&](journey_leg const& leg) { return expected_departure(leg.route) > now; });
  return open == journey.legs.end() ? 0 : static_cast<std::size_t>(open - journey.legs.begin());
}

// Puts the booked legs that can stay into the route, and returns the others. A change replaces
// consecutive legs, so only trains at either end can stay.
std::span<journey_leg const> keep_booked_legs(std::span<journey_leg const> booked,
                                              std::span<journey_leg> fresh) {
  auto const try_keep = [&](journey_leg const& old, journey_leg& planned) {
    if (booked.size() == 1 || fresh.size() == 1 || !can_keep_for(old, planned)) return false;
    planned = old;
    planned.state = leg_state::valid;
    planned.route.alternative.reset();
    return true;
  };
  while (try_keep(booked.front(), fresh.front())) {
    booked = booked.subspan(1);
    fresh = fresh.subspan(1);
  }
  while (try_keep(booked.back(), fresh.back())) {
    booked = booked.first(booked.size() - 1);
    fresh = fresh.first(fresh.size() - 1);
  }
  return booked;
}

// The class in which the engine keeps the fare of a free change.
place_class_id comparable_class(std::span<journey_leg const> replaced, journey_leg const& fresh) {
  for (auto const& old : replaced) {
    if (old.origin() == fresh.origin() && old.destination() == fresh.destination())
      return old.place_class;
  }
  auto const duration = [](journey_leg const& leg) {
    return leg.route.sold.to.at - leg.route.sold.from.at;
  };
  return std::ranges::max_element(replaced, {}, duration)->place_class;
}

// How far a route is from the booked legs. Leaving earlier weighs more than arriving later, since
// the party may not be able to get to the station by then.
milliseconds distance_from(std::span<journey_leg const> booked, alternative_route const& route) {
  constexpr auto kEarlyStartWeight = 2;
  constexpr auto kPerChange = milliseconds{std::chrono::hours{1}};
  auto const early = booked.front().route.sold.from.at - expected_departure(route.legs[0].route);
  auto const late = expected_arrival(route.legs.back().route) - booked.back().route.sold.to.at;
  return kEarlyStartWeight * std::max<milliseconds>(early, {}) + std::chrono::abs(late) +
         kPerChange * (std::ssize(route.legs) - 1);
}

class alternative_search {
 public:
  alternative_search(public_context const& c,
                     party_journey const& journey,
                     alternative_criteria const& criteria)
      : context_{c},
        journey_{journey},
        criteria_{criteria},
        now_{c.time.now()},
        open_{first_open_leg_of(journey, now_)},
        seats_{static_cast<std::uint16_t>(
            std::ranges::count(journey.passengers, false, &passenger_ref::on_lap))},
        start_{c.schedule, c.catalog.limits, now_},
        places_{c.version.rules, {criteria.channel, now_}} {}

  std::vector<alternative_route> run() && {
    search_from(open_);
    if (auto const broken = journey_.first_broken_leg(); broken > open_) search_from(*broken);
    auto const booked = std::span{journey_.legs}.subspan(open_);
    std::ranges::stable_sort(found_, {}, [&](alternative_route const& each) {
      return std::pair{distance_from(booked, each), each.replaced.size()};
    });
    return std::move(found_);
  }

 private:
  void search_from(std::size_t leg) {
    auto const& c = context_;
    auto const& booked = journey_.legs[leg].route.current().from;
    auto const legs_max = static_cast<std::size_t>(c.catalog.limits.legs_per_order_max);
    auto const changes = std::max(kUsualChangesMax, journey_.legs.size() - leg - 1);
    auto question =
        journey_question{.from = {booked.station.id},
                         .to = criteria_.to,
                         .date = {},
                         .not_before = ready_for(leg),
                         .changes_max = std::min({changes, legs_max - 1, planner::kChangesMax})};
    if (question.to.empty()) question.to = {journey_.legs.back().destination()};
    auto const local = std::max(booked.at, question.not_before) + booked.utc_offset;
    auto const own_day = service_day{static_cast<std::int32_t>(
        std::chrono::floor<std::chrono::days>(local.time_since_epoch()).count())};
    for (auto later = 0; later < (criteria_.date ? 1 : 2); ++later) {
      question.date = criteria_.date.value_or(own_day) + later;
      for (auto const& offer : offers_of(places_, fare_lister{places_}, c.inventory.seats(),
                                         ways_for(question), seats_)) {
        add(leg, offer);
      }
    }
  }

  // The planner leaves out a train that a faster one overtakes, but that train may be the closest
  // to the booked one. So every direct train is added; add() drops the repeats.
  std::vector<planned_journey> ways_for(journey_question const& question) const {
    auto const& c = context_;
    auto const live = live_timetable{c.schedule, c.catalog.limits, c.inventory.seats()};
    auto const may_take = filter();
    auto out = live.plan(c.version.plan, question, may_take);
    for (auto const& train : journeys_to_catch(c.schedule, question.from, question.to,
                                               question.date, question.not_before)) {
      if (live.departs(train) >= question.not_before && live.runs(train) &&
          may_take(train.departure, train.from, train.to)) {
        out.push_back({.legs = {train}});
      }
    }
    return out;
  }

  // When the party can board at this leg's station.
  instant ready_for(std::size_t leg) const {
    auto ready = now_ + milliseconds{1};
    if (journey_.remedies) ready = std::max(ready, journey_.remedies->not_before);
    if (leg == 0) return ready;
    auto const& feeder = journey_.legs[leg - 1];
    auto const from = feeder.destination();
    auto const to = journey_.legs[leg].origin();
    auto const& rules = context_.version.plan.rules();
    auto const least = rules.least(context_.schedule, from, to);
    return std::max<instant>(ready,
                             expected_arrival(feeder.route) +
                                 least.value_or(rules.default_for(context_.schedule, from, to)));
  }

  // The party needs no free seats on a train that it has tickets for.
  leg_filter filter() const {
    auto const has_seats =
        bookable_legs{places_, start_, context_.inventory.seats(), seats_, journey_.passengers};
    return [this, has_seats](departure_id id, stop_index from, stop_index to) {
      auto const is_own = [&](journey_leg const& leg) {
        return leg.state != leg_state::lost && leg.departure == id && leg.from == from &&
               leg.to == to;
      };
      return std::ranges::any_of(journey_.legs, is_own) || has_seats(id, from, to);
    };
  }

  void add(std::size_t first, journey_offer const& offer) {
    auto const booked = std::span{journey_.legs}.subspan(open_);
    auto const before = booked.first(first - open_);
    auto legs = std::vector<journey_leg>{before.begin(), before.end()};
    for (auto i = std::size_t{0}; i < offer.legs.size(); ++i) {
      auto const& ride = offer.way.legs[i];
      auto& leg = legs.emplace_back();
      leg.departure = ride.departure;
      leg.from = ride.from;
      leg.to = ride.to;
      leg.route.sold =
          leg_of(context_.schedule, *offer.legs[i].run, ride.departure.day, ride.from, ride.to);
      leg.route.status = offer.legs[i].status.leg;
    }
    // Rather than wait that long on the way, the party can start later.
    if (!before.empty() &&
        expected_departure(legs[before.size()].route) - expected_arrival(before.back().route) >
            context_.version.plan.rules().wait_max) {
      return;
    }
    auto const is_repeat = std::ranges::any_of(found_, [&](alternative_route const& each) {
      return std::ranges::equal(each.legs, legs, is_same_ride);
    });
    if (is_repeat || std::ranges::equal(booked, legs, can_keep_for)) return;
    auto const replaced = keep_booked_legs(booked, legs);
    for (auto i = std::size_t{0}; i < offer.legs.size(); ++i) {
      auto& leg = legs[before.size() + i];
      if (leg.tickets.empty())
        leg.place_class = class_on(offer.legs[i], comparable_class(replaced, leg));
    }
    auto& route = found_.emplace_back();
    route.legs = std::move(legs);
    for (auto const& leg : replaced) {
      route.replaced.insert(route.replaced.end(), leg.tickets.begin(), leg.tickets.end());
    }
  }

  place_class_id class_on(leg_offer const& train, place_class_id wanted) const {
    auto const same = std::ranges::find(train.classes, wanted, &class_offer::place_class);
    auto const has_room = same != train.classes.end() && same->price && same->available >= seats_;
    return has_room || !train.cheapest ? wanted : train.classes[*train.cheapest].place_class;
  }

  public_context const& context_;
  party_journey const& journey_;
  alternative_criteria const& criteria_;
  instant now_;
  std::size_t open_;
  std::uint16_t seats_;
  sale_start start_;
  live_places places_;
  std::vector<alternative_route> found_;
};

}  // namespace

std::vector<alternative_route> alternative_routes(public_context const& c,
                                                  party_journey const& journey,
                                                  alternative_criteria const& criteria) {
  auto const has_stations = [&](journey_leg const& leg) {
    return is_known(leg.route.sold) && c.schedule.find(leg.origin()) != nullptr &&
           c.schedule.find(leg.destination()) != nullptr;
  };
  if (!std::ranges::all_of(journey.legs, has_stations)) return {};
  return alternative_search{c, journey, criteria}.run();
}

}  // namespace chepiao::api::v1
