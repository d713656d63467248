#include "planning/realtime/alert_board.h"

#include <algorithm>
#include <utility>

namespace chepiao::gtfs_rt {

void alert_board::replace(std::size_t feed, std::vector<alert> alerts, instant now) {
  auto next = feed_alerts{std::make_shared<std::vector<alert> const>(std::move(alerts)), now};
  auto const lock = std::scoped_lock{mutex_};
  std::swap(by_feed_[feed], next);
}

std::vector<std::shared_ptr<alert const>> alert_board::current(instant now) const {
  auto lock = std::unique_lock{mutex_};
  auto const feeds = by_feed_;
  lock.unlock();
  auto out = std::vector<std::shared_ptr<alert const>>{};
  for (auto const& [number, feed] : feeds) {
    for (auto const& each : *feed.alerts) {
      if (now - feed.read_at < kKeptFor && each.is_active_within(now, instant::max())) {
        out.emplace_back(feed.alerts, &each);
      }
    }
  }
  std::ranges::stable_sort(out, {}, [](auto const& each) { return each->severity; });
  return out;
}

bool alert_board::empty() const {
  auto const lock = std::scoped_lock{mutex_};
  return std::ranges::all_of(by_feed_,
                             [](auto const& each) { return each.second.alerts->empty(); });
}

}  // namespace chepiao::gtfs_rt
