#include "agency/service/change_feed.h"

#include <utility>

namespace chepiao::agency {

void change_feed::subscribe(change_filter filter, std::unique_ptr<change_subscriber> client) {
  // Under the lock, so that no change is lost between the reset and the subscription.
  auto const lock = std::lock_guard{mutex_};
  std::erase_if(subscriptions_, [](subscription const& each) { return !each.client->is_open(); });
  if (client->send_reset()) {
    subscriptions_.push_back({.filter = std::move(filter), .client = std::move(client)});
  }
}

void change_feed::on_news(std::span<bureau::news const> changes) {
  auto const lock = std::lock_guard{mutex_};
  for (auto const& change : changes) {
    std::erase_if(subscriptions_, [&](subscription const& each) {
      return each.filter(change) && !each.client->send(change);
    });
  }
}

void change_feed::close() {
  auto const lock = std::lock_guard{mutex_};
  for (auto const& each : subscriptions_) {
    each.client->close();
  }
  subscriptions_.clear();
}

}  // namespace chepiao::agency
