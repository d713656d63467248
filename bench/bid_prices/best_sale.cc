#include "bench/bid_prices/best_sale.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "platform/base/check.h"

// Seats flow along the line from stop to stop: sold over a stretch, or idle over a segment. As many
// cross a segment as have room there; where that number changes from one segment to the next, seats
// come in or go out at the stop between. The cheapest such flow, with minus its value as the price
// of a stretch, sells best; its node prices say what a segment is worth.

namespace chepiao {
namespace {

constexpr auto kFar = std::numeric_limits<std::int64_t>::max() / 4;
constexpr auto kNone = std::numeric_limits<std::size_t>::max();

class flow {
 public:
  explicit flow(std::span<std::uint32_t const> room) : out_(room.size() + 1), excess_(out_.size()) {
    auto before = std::int64_t{0};
    for (auto i = std::size_t{0}; i < room.size(); ++i) {
      excess_[i] = std::int64_t{room[i]} - before;
      before = room[i];
      add(i, i + 1, 0, kFar);  // idle
    }
    excess_.back() = -before;
  }

  // Its number.
  std::size_t add(std::size_t from, std::size_t to, std::int64_t cost, std::int64_t room) {
    out_[from].push_back(arcs_.size());
    arcs_.push_back({to, cost, room});
    out_[to].push_back(arcs_.size());
    arcs_.push_back({from, -cost, 0});
    return arcs_.size() - 2;
  }
  // What flows through the arc of that number.
  std::int64_t through(std::size_t number) const { return arcs_[number + 1].room; }

  void run() {
    while (send_cheapest()) {
    }
  }

  // Falling by the worth of each segment.
  std::vector<std::int64_t> prices_forward() const {
    auto all = std::vector<std::int64_t>(out_.size(), 0);
    auto by = std::vector<std::size_t>(out_.size(), kNone);
    relax(all, by);
    return all;
  }
  std::vector<std::int64_t> prices_backward() const {
    auto all = std::vector<std::int64_t>(out_.size(), 0);
    for (auto changed = true; changed;) {
      changed = false;
      for (auto node = std::size_t{0}; node < out_.size(); ++node) {
        for (auto const number : out_[node]) {
          auto const& a = arcs_[number];
          if (a.room > 0 && all[a.to] - a.cost > all[node]) {
            all[node] = all[a.to] - a.cost;
            changed = true;
          }
        }
      }
    }
    return all;
  }

 private:
  struct arc {
    std::size_t to = 0;
    std::int64_t cost = 0;
    std::int64_t room = 0;  // left; of the arc back, what flows
  };

  // Shortest ways from those with a distance already. There is never a cycle below zero.
  void relax(std::vector<std::int64_t>& distance, std::vector<std::size_t>& by) const {
    for (auto changed = true; changed;) {
      changed = false;
      for (auto node = std::size_t{0}; node < out_.size(); ++node) {
        if (distance[node] == kFar) {
          continue;
        }
        for (auto const number : out_[node]) {
          auto const& a = arcs_[number];
          if (a.room > 0 && distance[node] + a.cost < distance[a.to]) {
            distance[a.to] = distance[node] + a.cost;
            by[a.to] = number;
            changed = true;
          }
        }
      }
    }
  }

  // From where seats are left to where they are missing; false when they are nowhere.
  bool send_cheapest() {
    auto distance = std::vector<std::int64_t>(out_.size(), kFar);
    auto by = std::vector<std::size_t>(out_.size(), kNone);
    for (auto node = std::size_t{0}; node < out_.size(); ++node) {
      if (excess_[node] > 0) {
        distance[node] = 0;
      }
    }
    relax(distance, by);
    auto end = kNone;
    for (auto node = std::size_t{0}; node < out_.size(); ++node) {
      if (excess_[node] < 0 && (end == kNone || distance[node] < distance[end])) {
        end = node;
      }
    }
    if (end == kNone) {
      return false;
    }
    CHECK(distance[end] < kFar);
    auto amount = -excess_[end];
    auto start = end;
    for (; by[start] != kNone; start = arcs_[by[start] ^ 1U].to) {
      amount = std::min(amount, arcs_[by[start]].room);
    }
    amount = std::min(amount, excess_[start]);
    for (auto node = end; by[node] != kNone; node = arcs_[by[node] ^ 1U].to) {
      arcs_[by[node]].room -= amount;
      arcs_[by[node] ^ 1U].room += amount;
    }
    excess_[end] += amount;
    excess_[start] -= amount;
    return true;
  }

  std::vector<arc> arcs_;  // each followed by the one back
  std::vector<std::vector<std::size_t>> out_;
  std::vector<std::int64_t> excess_;
};

}  // namespace

best_sale sell_best(std::span<std::uint32_t const> room, std::span<wanted_stretch const> wanted) {
  auto line = flow{room};
  auto numbers = std::vector<std::size_t>{};
  for (auto const& w : wanted) {
    CHECK(w.stops.from < w.stops.to && std::to_underlying(w.stops.to) <= room.size());
    CHECK(w.value >= 0);
    numbers.push_back(line.add(std::to_underlying(w.stops.from), std::to_underlying(w.stops.to),
                               -w.value, w.people));
  }
  line.run();
  auto out = best_sale{};
  for (auto i = std::size_t{0}; i < wanted.size(); ++i) {
    auto const sold = line.through(numbers[i]);
    out.sold.push_back(static_cast<std::uint32_t>(sold));
    out.value += sold * wanted[i].value;
  }
  auto const forward = line.prices_forward();
  auto const backward = line.prices_backward();
  for (auto i = std::size_t{0}; i < room.size(); ++i) {
    out.worths.push_back((forward[i] - forward[i + 1] + backward[i] - backward[i + 1]) / 2);
  }
  return out;
}

}  // namespace chepiao
