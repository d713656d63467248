#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <vector>

#include "platform/base/instant.h"

namespace chepiao {

// Requests that wait before they are looked at: until a moment, or in the slow lane, which moves
// only so often and while nobody else waits. Not thread-safe; knows no clock.
class waiting_bay {
 public:
  // Told whether to go ahead: false when everything ends first.
  using job = std::move_only_function<void(bool)>;

  struct settings {
    std::size_t jobs_max = 512;
    milliseconds slow_lane_every{50};
  };
  explicit waiting_bay(settings s) : settings_{s} {}

  // False: there is no room, the job was not taken.
  bool delay(job&, instant until);
  bool join_slow_lane(job&);

  // Those whose time has come. `is_quiet`: may the slow lane move?
  std::vector<job> take_due(instant now, bool is_quiet);
  std::vector<job> take_all();
  std::size_t size() const { return delayed_.size() + slow_lane_.size(); }

 private:
  settings const settings_;
  std::multimap<instant, job> delayed_;
  std::deque<job> slow_lane_;
  instant moves_at_{};
};

}  // namespace chepiao
