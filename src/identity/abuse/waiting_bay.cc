#include "identity/abuse/waiting_bay.h"

#include <algorithm>
#include <utility>

namespace chepiao {

bool waiting_bay::delay(job& work, instant until) {
  if (size() >= settings_.jobs_max) {
    return false;
  }
  delayed_.emplace(until, std::move(work));
  return true;
}

bool waiting_bay::join_slow_lane(job& work) {
  if (size() >= settings_.jobs_max) {
    return false;
  }
  slow_lane_.push_back(std::move(work));
  return true;
}

std::vector<waiting_bay::job> waiting_bay::take_due(instant now, bool is_quiet) {
  auto due = std::vector<job>{};
  while (!delayed_.empty() && delayed_.begin()->first <= now) {
    due.push_back(std::move(delayed_.begin()->second));
    delayed_.erase(delayed_.begin());
  }
  if (!slow_lane_.empty() && now >= moves_at_) {
    moves_at_ = now + settings_.slow_lane_every;
    if (is_quiet) {
      due.push_back(std::move(slow_lane_.front()));
      slow_lane_.pop_front();
    }
  }
  return due;
}

std::vector<waiting_bay::job> waiting_bay::take_all() {
  auto all = std::vector<job>{};
  for (auto& [until, work] : std::exchange(delayed_, {})) {
    all.push_back(std::move(work));
  }
  std::ranges::move(std::exchange(slow_lane_, {}), std::back_inserter(all));
  return all;
}

}  // namespace chepiao
