#include "server/v1/observed_legs.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "catalog/fare/lowest_leg_prices.h"
#include "catalog/timetable/timetable_index.h"
#include "catalog/timetable/zone_time.h"
#include "sales/availability/live_status.h"
#include "sales/availability/live_timetable.h"

namespace chepiao::api::v1 {
namespace {

// The live delays, noting each whose change could give the planner a better journey.
class observed_delays final : public known_delays {
 public:
  observed_delays(live_timetable const& live,
                  leg_observer const& observer,
                  std::vector<observed_leg>& observed)
      : live_{live}, observer_{observer}, observed_{observed} {}

  seconds arrival_delay(train_stop at) const override {
    if (live_.arrival_delay(at) != seconds{0}) return seconds{observe(at).arrival_delay_s};
    on_time_.emplace_back(at.departure, at.stop);
    return seconds{0};
  }
  seconds departure_delay(train_stop at) const override {
    return seconds{observe(at).departure_delay_s};
  }
  seconds early_departure(train_stop at) const override {
    if (live_.early_departure(at) != seconds{0}) return known_delays::early_departure(at);
    not_early_.emplace_back(at.departure, at.stop);
    return seconds{0};
  }
  bool is_missed(seconds scheduled_gap, seconds expected_gap) const override {
    return live_.is_missed(scheduled_gap, expected_gap);
  }

  bool arrived_on_time(direct_journey const& leg) const {
    return std::ranges::find(on_time_, std::pair{leg.departure, leg.to}) != on_time_.end();
  }
  bool was_not_early(direct_journey const& leg) const {
    return std::ranges::find(not_early_, std::pair{leg.departure, leg.from}) != not_early_.end();
  }

 private:
  leg_state observe(train_stop at) const {
    return observed_
        .emplace_back(
            observer_.observe({.departure = at.departure, .from = at.stop, .to = at.stop}, false))
        .state;
  }

  live_timetable const& live_;
  leg_observer const& observer_;
  std::vector<observed_leg>& observed_;
  mutable std::vector<std::pair<departure_id, stop_index>> on_time_;
  mutable std::vector<std::pair<departure_id, stop_index>> not_early_;
};

}  // namespace

leg_observer::leg_observer(public_context const& c, journey_wish const& criteria, instant now)
    : start{c.schedule, c.catalog.limits, now},
      places{c.version.rules, {criteria.channel, now}},
      bookable_{.places = places,
                .start = start,
                .seats = c.inventory.seats(),
                .passengers = criteria.passengers,
                .members = criteria.party ? criteria.party->buying().members
                                          : std::span<passenger_ref const>{}} {}

observed_leg leg_observer::observe(direct_journey const& leg, bool needs_seats) const {
  auto out = observed_leg{.leg = leg, .state = {.needs_seats = needs_seats}};
  if (auto const* const counts = bookable_.seats.find(leg.departure)) {
    out.version = counts->version();
    auto const& run = *places.rules.schedule.find(leg.departure.service);
    if (auto const status = announced_status(counts, run)) {
      out.state.departure_delay_s = static_cast<std::int32_t>(status->delay_at(leg.from).count());
      out.state.arrival_delay_s =
          static_cast<std::int32_t>(status->arrival_delay_at(leg.to).count());
    }
    out.state.runs = leg.from == leg.to || !is_cancelled(counts, run, leg.from, leg.to);
  }
  out.state.is_bookable = !needs_seats || bookable_(leg.departure, leg.from, leg.to);
  return out;
}

bool leg_observer::is_on_sale(direct_journey const& leg) const {
  return bookable_.on_sale(leg.departure, leg.from, leg.to);
}

std::vector<planned_journey> leg_observer::plan(planner const& routes,
                                                journey_question question,
                                                bool needs_seats,
                                                std::vector<observed_leg>& observed) const {
  auto const live = live_timetable{places.rules.schedule, places.rules.limits, bookable_.seats};
  auto const delays = observed_delays{live, *this, observed};
  question.delays = &delays;
  auto const may_take = leg_filter{[&](departure_id id, stop_index from, stop_index to) {
    auto const leg = direct_journey{.departure = id, .from = from, .to = to};
    if (!is_on_sale(leg)) return false;
    auto const seen = observe(leg, needs_seats);
    if (seen.state.runs && seen.state.is_bookable) return true;
    observed.push_back(seen);
    return false;
  }};
  auto const changes_max = question.changes_max;
  question.changes_max = std::min(changes_max, kUsualChangesMax);
  auto journeys = routes(question, may_take);
  while (journeys.empty() && question.changes_max < changes_max) {
    ++question.changes_max;
    journeys = routes(question, may_take);
  }
  auto prices = lowest_leg_prices{places.rules.prices, places.rules.schedule};
  std::ranges::move(routes.cheaper(question, journeys, may_take, std::ref(prices)),
                    std::back_inserter(journeys));
  for (auto const& journey : journeys) {
    for (auto const& leg : journey.legs) {
      auto const seen = observe(leg, needs_seats);
      auto assumed = seen.state;
      assumed.runs = assumed.is_bookable = true;
      if (assumed.arrival_delay_s != 0 && delays.arrived_on_time(leg)) assumed.arrival_delay_s = 0;
      if (assumed.departure_delay_s < 0 && delays.was_not_early(leg)) assumed.departure_delay_s = 0;
      // One that changed while the planner ran gets a version that makes the next request look
      // again.
      observed.push_back({.leg = leg,
                          .version = assumed == seen.state ? seen.version : ~seen.version,
                          .state = assumed});
    }
  }
  return journeys;
}

instant leg_observer::valid_until(std::vector<observed_leg> const& observed) const {
  auto const& schedule = places.rules.schedule;
  auto const now = places.now;
  auto until = schedule.day_start(schedule.today(now) + 1);
  auto const end_by = [&](instant moment) {
    if (moment > now) until = std::min(until, moment);
  };
  for (auto const* const zone : schedule.lookup->other_zones) {
    end_by(calendar_day_start(*zone, calendar_day_of(*zone, now) + 1));
  }
  for (auto const& each : observed) {
    auto const& leg = each.leg;
    end_by(leg.departs);
    end_by(leg.departs - places.cut_off);
    end_by(each.expected_departure() - places.cut_off);
    // Searches give up on a train that is overdue by many hours.
    if (leg.departs <= now && each.expected_departure() > now) {
      end_by(leg.departs + std::chrono::ceil<std::chrono::hours>(now - leg.departs) +
             milliseconds{1});
    }
    if (leg.from != leg.to) {
      end_by(start(*schedule.find(leg.departure.service), leg.departure, leg.from).value_or(now));
    }
  }
  return until;
}

}  // namespace chepiao::api::v1
