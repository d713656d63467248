#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <span>
#include <vector>

#include "catalog/routing/change_rules.h"
#include "catalog/timetable/grouped.h"
#include "catalog/timetable/timetable.h"
#include "catalog/timetable/transfer_table.h"
#include "platform/base/ids.h"

namespace chepiao {

// The timetable as the planner reads it: every call in one array, and from each station where one
// may change to. Immutable.
struct planner_network {
  static constexpr std::int32_t kNever = std::numeric_limits<std::int32_t>::max();

  struct stop {
    std::uint32_t station = 0;
    std::int32_t arrives_s = 0;  // after the service day's start in the service's zone
    std::int32_t departs_s = 0;
    bool boards = false;   // and there is a stop after it
    bool alights = false;  // and there is a stop before it
  };
  struct run {
    service_id service{};
    std::uint32_t zone = 0;
    std::uint32_t days = 0;   // the calendar
    std::uint32_t first = 0;  // its stops in `stops`
    std::uint32_t end = 0;
    bool keeps_clock_time = false;
  };
  // A change between a station and another one, or the same.
  struct way {
    std::uint32_t station = 0;
    std::int32_t least_s = 0;      // for the best pair of trains, so a lower bound for all
    std::int32_t general_s = 0;    // where no rule or link singles out the trains; may be kNever
    bool has_train_rules = false;  // the feed's rules for trips, routes or platforms apply
    bool has_links = false;        // some trains continue as others

    bool depends_on_trains() const { return has_train_rules || has_links; }
  };

  // Both must outlive it.
  planner_network(timetable const&, change_rules const&);

  // The minimum time for this very arrival and departure along the way; kNever: not possible.
  std::int32_t least_s(way const&, train_stop arrival, train_stop departure) const;

  std::span<stop const> stops_of(run const& r) const {
    return {stops.data() + r.first, stops.data() + r.end};
  }
  std::size_t bytes() const;

  timetable const& schedule;
  change_rules const& rules;
  std::vector<run> runs;  // in order of service
  std::vector<stop> stops;
  grouped<way> onward;              // by station of arrival: where one may board
  grouped<way> inward;              // by station of departure: where one may come from
  grouped<std::uint32_t> boarding;  // by station: positions of runs that take passengers there
  grouped<std::uint32_t> alighting;
  std::int32_t days_max = 0;  // of the longest run, begun ones counted
};

}  // namespace chepiao
