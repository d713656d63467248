#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include <boost/container/static_vector.hpp>

#include "catalog/timetable/search.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "platform/base/refusal.h"
#include "retail/watch/watch_job.h"
#include "sales/availability/live_timetable.h"
#include "sales/availability/published_leg.h"
#include "sales/command/sale_limits.h"

namespace chepiao {

// One train and class.
struct watch_leg {
  direct_journey way;
  place_class_id place_class{};
};
inline constexpr auto kWatchLegsMax = std::size_t{2};

// One journey that would do.
struct watch_option {
  boost::container::static_vector<watch_leg, kWatchLegsMax> legs;  // in order of travel, never none
  std::optional<direct_journey> ride = {};  // the part that is travelled of a longer ticket
  // When it goes on sale, or the wish begins; later where a refusal will last.
  instant not_before{};
  std::optional<refusal_id> refused{};  // what was told of it last
  std::uint64_t refused_at = 0;  // one more than the counts' version when it was not to be had

  bool is_longer() const { return ride.has_value(); }
  // The first and the last leg, as they are travelled.
  direct_journey const& first_ride() const { return ride ? *ride : legs.front().way; }
  direct_journey const& last_ride() const { return ride ? *ride : legs.back().way; }
  // Whether its expected times are within the wish's limits.
  bool is_in_time(timetable const&, availability const&, watch_wish const&) const;
  instant departs() const { return legs.front().way.departs; }  // by the timetable
  bool has_left(timetable const& schedule, availability const& seats, instant now) const {
    return departs() - departure_status::kEarlyMax <= now &&
           published_leg(schedule, seats, legs.front().way).has_left(now);
  }
  bool is_broken(live_timetable const& live) const {
    return legs.size() > 1 && !live.connects(legs.front().way, legs.back().way);
  }
};

// A leg of a trip as it runs now; nothing when the timetable has it no longer.
std::optional<direct_journey> way_of(timetable const&, watched_leg const&);

// All of them, best liked first: trains that go just as wished, then tickets for a longer way on
// these, then trips with a change. At most kWatchOptionsMax. None where no train runs so, or it has
// left.
std::vector<watch_option> options_of(
    timetable const&, availability const&, sale_limits const&, watch_wish const&, instant now);
// The direct trains that are within the wish's time limits only because they are late or early.
std::vector<departure_id> delayed_into_limits(timetable const&,
                                              availability const&,
                                              watch_wish const&);
inline constexpr auto kWatchOptionsMax = std::size_t{500};
// Of those, where they are wished.
inline constexpr auto kLongerOptionsMax = std::size_t{150};
inline constexpr auto kTripOptionsMax = std::size_t{100};
static_assert(kLongerOptionsMax + kTripOptionsMax < kWatchOptionsMax);
// So many stops earlier or later a longer way may begin or end.
inline constexpr auto kLongerStopsMax = 3;

}  // namespace chepiao
