#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <utility>

#include "platform/base/instant.h"
#include "test/support/manual_clock.h"

namespace chepiao::emulators {

// What happens when, on a clock that moves only while somebody runs this. One thread. What is
// planned for the same moment happens in the order in which it was planned.
class clockwork {
 public:
  explicit clockwork(test::manual_clock& time) : time_{time} {}

  instant now() const { return time_.now(); }
  void after(milliseconds delay, std::move_only_function<void()> deed) {
    plan_.emplace(std::pair{now() + delay, ++planned_}, std::move(deed));
  }
  // The time of the next deed, or the end of time.
  instant next() const { return plan_.empty() ? instant::max() : plan_.begin()->first.first; }

  // Moves the clock from deed to deed, and then to `until`.
  void run(instant until) {
    while (next() <= until) {
      auto first = plan_.extract(plan_.begin());
      if (first.key().first > now()) {
        time_.set(first.key().first);
      }
      first.mapped()();
    }
    time_.set(until);
  }
  void run_for(milliseconds time) { run(now() + time); }

 private:
  test::manual_clock& time_;
  std::uint64_t planned_ = 0;
  std::map<std::pair<instant, std::uint64_t>, std::move_only_function<void()>> plan_;
};

}  // namespace chepiao::emulators
