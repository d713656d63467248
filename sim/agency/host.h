#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "agency/dispatch/ids.h"
#include "sim/demand.h"

namespace chepiao::sim {

// The host as the outside sees it. It does what it is told, each time; every change carries the tag
// of its task, so that one can look whether it is there. What is done twice is seen here and
// nowhere else. Only tickets have no tag: they are bought once for a booking, and whoever looks
// finds them, whichever task it was.
class host {
 public:
  // The booking whose tickets a task is about.
  void name_booking(agency::task_id task, agency::locator booking) { bookings_[task] = booking; }
  void change(agency::task_id task) {
    auto const at = std::to_underlying(task);
    if (at >= done_.size()) {
      done_.resize(at + at / 2 + 1);
    }
    demand(!done_[at], "task {} was done twice at the host", at);
    auto const booking = bookings_.find(task);
    if (booking == bookings_.end() || ticketed_.insert(booking->second).second) {
      done_[at] = true;
      ++changes_;
    }
  }
  bool shows(agency::task_id task) const {
    auto const booking = bookings_.find(task);
    auto const at = std::to_underlying(task);
    return booking == bookings_.end() ? at < done_.size() && done_[at]
                                      : has_tickets(booking->second);
  }
  bool has_tickets(agency::locator booking) const { return ticketed_.contains(booking); }
  // What the tickets of a task cost there.
  static agency::fine_units fare_of(agency::task_id task) {
    auto const yuan = std::to_underlying(task) % 700;
    return agency::fine_units{static_cast<std::int64_t>(yuan) * 10'000};
  }
  std::uint64_t changes() const { return changes_; }

 private:
  std::vector<bool> done_;
  std::map<agency::task_id, agency::locator> bookings_;
  std::set<agency::locator> ticketed_;
  std::uint64_t changes_ = 0;
};

}  // namespace chepiao::sim
