#include "retail/watch/watch_groups.h"

namespace chepiao {

void watch_groups::insert(watch_job const& job) {
  if (!job.wish.group.empty()) {
    jobs_[key_of(job)].insert(place_of(job));
  }
}

void watch_groups::erase(watch_job const& job) {
  if (auto const all = jobs_.find(key_of(job)); all != jobs_.end()) {
    all->second.erase(place_of(job));
    if (all->second.empty()) {
      jobs_.erase(all);
    }
  }
}

std::vector<place_in_line> watch_groups::others_of(watch_job const& job) const {
  auto const all = jobs_.find(key_of(job));
  if (all == jobs_.end()) {
    return {};
  }
  auto out = std::vector<place_in_line>{all->second.begin(), all->second.end()};
  std::erase(out, place_of(job));
  return out;
}

}  // namespace chepiao
