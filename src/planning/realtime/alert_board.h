#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "planning/realtime/alerts.h"
#include "platform/base/instant.h"

namespace chepiao::gtfs_rt {

// The current alerts of all feeds, in memory. Any thread.
class alert_board {
 public:
  // Alerts of a feed that could not be read for this long are no longer shown.
  static constexpr auto kKeptFor = std::chrono::hours{1};

  void replace(std::size_t feed, std::vector<alert>, instant now);
  // The most severe first.
  std::vector<std::shared_ptr<alert const>> current(instant now) const;
  // False even if all of its alerts have ended.
  bool empty() const;

 private:
  struct feed_alerts {
    std::shared_ptr<std::vector<alert> const> alerts;
    instant read_at;
  };
  mutable std::mutex mutex_;
  std::map<std::size_t, feed_alerts> by_feed_;
};

}  // namespace chepiao::gtfs_rt
