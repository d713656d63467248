#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "catalog/routing/known_delays.h"
#include "catalog/routing/planner_network.h"

namespace chepiao {

// A leg that ends somewhere, and the best way there. Times are seconds after the question's day
// began.
struct planner_label {
  static constexpr std::uint32_t kNone = 0xFFFF'FFFF;

  std::uint32_t station = 0;  // where the leg ends
  std::int32_t arrives_s = 0;
  std::uint32_t rank = 0;        // of the first leg's departure: a higher one leaves later
  std::uint32_t before = kNone;  // position of the leg before in the labels of the round before
  std::uint32_t run = 0;         // position in the network
  std::int32_t day = 0;          // of the run, counted from the question's
  std::uint16_t from = 0;
  std::uint16_t to = 0;
  std::int32_t delay_s = 0;  // of the arrival

  std::int32_t expected_s() const { return arrives_s + delay_s; }
};

// What one round found, by station and time of arrival.
class planner_arrivals {
 public:
  // Only the labels for which `wanted` is not 0. `labels` keeps its order. `departures` as the
  // ranks say. `labels` must not change while this is in use; their days count from `date`.
  planner_arrivals(planner_network const&,
                   std::vector<planner_label> const& labels,
                   std::vector<std::uint8_t> const& wanted,
                   std::vector<std::int32_t> const& departures,
                   service_day date,
                   known_delays const*);

  struct found {
    std::uint32_t rank = 0;
    std::uint32_t label = 0;
    std::int32_t wait_s = 0;
  };
  // Who changes to a departure of that time at that station: the label of highest rank among those
  // that come early enough and do not wait for longer than `wait_max_s`.
  std::optional<found> best_for(train_stop departure,
                                std::uint32_t station,
                                std::int32_t departs_s,
                                std::int32_t wait_max_s) const;

  // By station: the least time from the first leg's departure until one may board there; kNever:
  // one cannot.
  std::vector<std::int32_t> const& soonest_s() const { return soonest_s_; }

  bool empty() const { return all_.empty(); }
  std::int32_t earliest_s() const { return earliest_s_; }
  std::int32_t latest_s() const { return latest_s_; }

 private:
  struct entry {
    std::int32_t arrives_s;
    std::uint32_t rank;
    std::uint32_t highest;  // rank of this one and those before it at the station
    std::uint32_t label;
  };

  std::span<entry const> at(std::uint32_t station) const {
    return {all_.data() + begins_[station], all_.data() + begins_[station + 1]};
  }

  bool connects(planner_network::way const&,
                entry const& arrival,
                train_stop departure,
                std::int32_t departs_s,
                bool leaves_early) const;

  planner_network const& network_;
  std::span<planner_label const> labels_;
  service_day date_;
  known_delays const* delays_;
  bool has_late_arrivals_ = false;
  std::vector<entry> all_;
  std::vector<std::uint32_t> begins_;  // by station
  std::vector<std::int32_t> soonest_s_;
  std::int32_t earliest_s_ = planner_network::kNever;
  std::int32_t latest_s_ = -planner_network::kNever;
};

}  // namespace chepiao
