#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "catalog/routing/planner.h"
#include "catalog/routing/planner_bounds.h"
#include "catalog/routing/planner_days.h"
#include "catalog/routing/planner_front.h"
#include "catalog/routing/planner_labels.h"
#include "catalog/routing/planner_last_legs.h"
#include "catalog/routing/planner_network.h"

namespace chepiao {

// One question. Round n finds legs number n. Of each arrival of a run only the latest departure
// that leads to it is kept: its time being fixed, later departures are better in all respects, and
// all rules (least and longest wait, duration) are as well or better kept by them.
class planner_search {
 public:
  planner_search(timetable const&,
                 planner_network const&,
                 change_rules const&,
                 journey_question const&,
                 leg_filter const&);

  // Once.
  std::vector<planned_journey> run();

 private:
  // Someone on board of a run.
  struct boarding {
    std::uint32_t rank = 0;
    std::int32_t wait_s = 0;
    std::uint32_t before = planner_label::kNone;
    std::uint16_t stop = 0;
  };
  // A run on a day, between the first stop where to board and the last where to alight.
  struct ride {
    std::uint32_t run = 0;
    std::int32_t day = 0;
    std::int32_t start_s = 0;  // of its service day, after the question's
    std::uint16_t first = 0;
    std::uint16_t last = 0;
  };
  enum class goal : std::uint8_t { destination, change };
  using times = std::vector<std::int32_t>;  // by station; kNever: not there

  void set_ends();
  void set_departures();
  bool may_begin(train_stop, std::uint32_t station, std::int32_t departs_s) const;
  void round(std::size_t leg);
  void gather(std::size_t leg);  // where the round before led to, as far as it is still of use
  void extend(std::size_t leg, goal);
  void set_before(std::size_t leg);
  void set_after(std::size_t leg, goal);
  void extend_run(std::uint32_t run, std::size_t leg);
  void set_run_after(std::span<planner_network::stop const>, std::size_t leg);
  void travel(ride const&, std::size_t leg);
  bool leads_back(planner_network::stop const&, std::size_t leg) const;
  bool may_board(planner_network::stop const&) const;
  bool may_alight(planner_network::stop const&) const;
  void board(ride const&, std::uint16_t stop, std::size_t leg);
  void alight(ride const&, std::uint16_t stop, std::size_t leg);
  bool useless(std::uint32_t rank, std::int32_t ends_s) const;
  std::vector<planned_journey> best();
  planned_journey journey_of(std::size_t leg, planner_label const& last) const;
  direct_journey leg_of(planner_label const&) const;

  timetable const& schedule_;
  planner_network const& network_;
  journey_question const& question_;
  leg_filter const& filter_;

  std::int32_t wait_max_s_ = 0;
  std::int32_t duration_max_s_ = 0;
  planner_days days_;
  planner_ends ends_;
  std::vector<std::uint32_t> runs_out_;   // positions of the runs that leave the origin
  std::vector<std::int32_t> departures_;  // by rank: when the first leg leaves
  std::optional<planner_bounds> bounds_;
  std::optional<planner_last_legs> last_legs_;  // once the legs in hand are the last but one
  std::optional<planner_front> front_;
  std::optional<planner_arrivals> arrivals_;          // of the round before
  std::vector<std::vector<planner_label>> changing_;  // by round: legs that end at a change
  std::vector<std::vector<planner_label>> arrived_;   // by round: those at the destination
  // Of the legs in hand: where they may begin, and the least time from the first leg's departure
  // until then; where they may end, and the least time from then to the end of the journey.
  times before_s_;
  times after_s_;
  bool to_end_ = false;  // they end at the destination
  // By stop of the run in hand: when who is on board there may be at the destination at the
  // earliest, after the run's start; kNever: not any more.
  std::vector<std::int32_t> run_after_s_;
  std::vector<boarding> aboard_;
};

}  // namespace chepiao
