#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "catalog/routing/change_rules.h"
#include "catalog/timetable/search.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/service_day.h"

namespace chepiao {

class known_delays;
struct planner_network;

struct journey_question {
  std::vector<station_id> from;
  std::vector<station_id> to;
  service_day date;      // of the first departure: the calendar day at its station
  instant not_before{};  // nothing that leaves earlier
  std::size_t changes_max = 2;
  known_delays const* delays = nullptr;  // null: all trains are on time
};

struct planned_journey {
  std::vector<direct_journey> legs;  // in order of travel; never empty
  bool is_cheaper = false;           // others are faster, and it is listed for its price

  instant departs() const { return legs.front().departs; }
  instant arrives() const { return legs.back().arrives; }
  std::size_t changes() const { return legs.size() - 1; }
};

// May this stretch of that departure be a leg? Asked for legs that would better the answer, so not
// for all. Within one question the same stretch must get the same answer.
using leg_filter = std::function<bool(departure_id, stop_index from, stop_index to)>;

// The lowest fare of a stretch; nothing if it has none.
using leg_price =
    std::function<std::optional<minor_units>(departure_id, stop_index from, stop_index to)>;

// Finds journeys with changes. Immutable once made and without a clock: any thread.
class planner {
 public:
  static constexpr std::size_t kChangesMax = 4;

  // The timetable must outlive it.
  explicit planner(timetable const&, change_rules = {});
  ~planner();

  // The best journeys of legs that the filter lets pass: all from which none is better, where
  // better means to leave no earlier, arrive no later and change no more often, and be different in
  // one of them. One for each such three. In order of departure, then of changes.
  //
  // A journey leaves any of `from` on the day and ends at any of `to`. Each change keeps the least
  // and the longest time, the whole keeps the longest duration. Later legs do not call at any of
  // `from`: nobody is sent round in a circle. Staying on board as a train becomes another counts as
  // a change that needs no time. Requires changes_max <= kChangesMax.
  //
  // With delays, arrivals are compared as expected, and each change works both as expected and as
  // scheduled, since a train may make up time. A first train that is overdue at `not_before` counts
  // on that day, and one that has left early does not. Legs keep their scheduled times.
  std::vector<planned_journey> operator()(journey_question const&, leg_filter const&) const;

  // Up to five journeys with at most one change that `fastest`, the answer to the same question,
  // lacks, and that cost at most four fifths of every journey that beats them. One with a change
  // takes at most an hour more than twice the shortest.
  std::vector<planned_journey> cheaper(journey_question const&,
                                       std::span<planned_journey const> fastest,
                                       leg_filter const&,
                                       leg_price const&) const;

  change_rules const& rules() const { return rules_; }
  std::size_t bytes() const;  // what it keeps in memory

 private:
  timetable const& schedule_;
  change_rules rules_;
  std::unique_ptr<planner_network const> network_;
};

}  // namespace chepiao
