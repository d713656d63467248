#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "catalog/routing/planner.h"
#include "catalog/timetable/local_offsets.h"
#include "server/common/journey_offers.h"
#include "server/endpoint/context.h"
#include "server/v1/journey_wish.h"
#include "server/v1/observed_legs.h"

namespace chepiao::api::v1 {

// The journeys that meet one request's criteria, day by day. A day is the local date of departure,
// or of arrival when the criteria have `arrive_by`. Each date of departure is searched once,
// however many days it contributes to. It chooses by observed legs alone, so that its results can
// be cached. One thread; its arguments outlive it.
class journey_finder {
 public:
  journey_finder(public_context const&, journey_wish const&, instant now);
  journey_finder(journey_finder const&) = delete;
  journey_finder& operator=(journey_finder const&) = delete;

  // Those of these trains whose sales have not ended, whatever the criteria.
  std::vector<planned_journey> still_to_leave(std::vector<direct_journey> const&);
  // Every direct train, in order of departure.
  std::vector<planned_journey> direct(service_day, bool needs_seats);
  // The journeys with at most `changes_max` changes that no other beats by expected times, those
  // that are clearly cheaper, and the cancelled and late direct trains, in order of departure.
  std::vector<planned_journey> best(service_day, bool needs_seats);
  // What the results since the last call depend on.
  std::vector<observed_leg> take_observed() { return std::exchange(observed_, {}); }

  // The journeys with their current prices and counts.
  std::vector<journey_offer> offers(std::vector<planned_journey>) const;

  // What `depart_after` and `not_before` are compared with, for a journey with this first leg.
  std::chrono::minutes time_of_departure(direct_journey const&, service_day);
  instant last_boarding(direct_journey const&, seconds delay) const;

  public_context const& context() const { return context_; }
  journey_wish const& criteria() const { return criteria_; }
  leg_observer const& observer() const { return observer_; }
  instant now() const { return observer_.places.now; }
  sale_start const& start() const { return observer_.start; }
  fare_lister const& fares() const { return fares_; }

 private:
  enum class method : std::uint8_t { direct, planned };
  struct candidate {
    planned_journey way;
    observed_leg last;
  };
  struct searched_day {
    std::vector<candidate> journeys;
    std::vector<observed_leg> observed;
  };
  using candidates = std::vector<candidate const*>;  // in searched_

  instant closed_until() const { return observer_.places.closed_until(); }
  candidates gather(service_day, method, bool needs_seats);
  searched_day direct_leaving_on(service_day, bool needs_seats) const;
  searched_day planned_leaving_on(service_day, bool needs_seats) const;
  bool is_in_time(candidate const&, service_day);
  std::chrono::minutes local_time(direct_journey const&, stop_index, instant, service_day);
  bool can_be_caught(observed_leg const&) const;
  static candidates without_beaten(candidates const&);
  static std::vector<planned_journey> ways_of(candidates const&);

  public_context const& context_;
  journey_wish const& criteria_;
  leg_observer observer_;
  instant not_before_;
  fare_lister fares_;
  local_offsets offsets_;
  std::map<std::tuple<service_day, method, bool>, searched_day> searched_;
  std::vector<observed_leg> observed_;
};

}  // namespace chepiao::api::v1
