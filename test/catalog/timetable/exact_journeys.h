#pragma once

#include <compare>
#include <cstdint>
#include <vector>

#include "catalog/routing/planner.h"

namespace chepiao::test {

// What makes a journey better than another.
struct journey_value {
  instant departs{};
  instant arrives{};
  std::size_t changes = 0;
  friend auto operator<=>(journey_value const&, journey_value const&) = default;
};

std::vector<journey_value> values_of(std::vector<planned_journey> const&,
                                     known_delays const* = nullptr);

// The ones that no other betters, in order, each once.
std::vector<journey_value> only_best(std::vector<journey_value>);

// Every journey there is, leg by leg, and the best of them. For a few dozen runs.
std::vector<journey_value> best_by_trying_all(timetable const&,
                                              change_rules const&,
                                              journey_question const&,
                                              leg_filter const&);

// The same for a whole country, slowly: backwards from the destination, the earliest arrival for
// whoever boards some run at some stop with so many legs left, for every run of every day at hand.
// Knows only rules for whole stations, and no delays.
class exact_journeys {
 public:
  exact_journeys(timetable const&, change_rules const&, service_day date);

  std::vector<journey_value> operator()(journey_question const&, leg_filter const&);

 private:
  struct event {
    std::size_t station = 0;
    instant arrives{};
    instant departs{};
    bool boards = false;
    bool alights = false;
  };
  struct run {
    departure_id id;
    std::size_t first = 0;  // its events
    std::size_t end = 0;
  };
  using times = std::vector<instant>;  // by event

  times after_boarding(times const& after_alighting, leg_filter const&) const;
  times after_alighting(times const& after_boarding) const;
  void add_first_legs(times const& after_alighting,
                      std::size_t changes,
                      journey_question const&,
                      leg_filter const&,
                      std::vector<journey_value>& out) const;

  timetable const& schedule_;
  change_rules const& rules_;
  std::vector<run> runs_;
  std::vector<event> events_;
  std::vector<std::vector<std::size_t>> arrivals_;    // by station, in order of time
  std::vector<std::vector<std::size_t>> departures_;  // likewise
  std::vector<std::vector<std::pair<std::size_t, seconds>>> ways_;
  std::vector<bool> is_origin_;
  std::vector<bool> is_destination_;
};

// Why this is no answer to the question; empty: it is one, whether or not the best.
std::string wrong_with(planned_journey const&,
                       timetable const&,
                       change_rules const&,
                       journey_question const&,
                       leg_filter const&);

}  // namespace chepiao::test
