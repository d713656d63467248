#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <vector>

#include "agency/tasks/news.h"

namespace chepiao::agency {

// Selects the changes that a subscriber may see. Runs on the task writer's thread: must not block
// or throw.
using change_filter = std::function<bool(bureau::news const&)>;

// One client of the change feed. No method may block. A false result ends the subscription.
class change_subscriber {
 public:
  virtual ~change_subscriber() = default;
  // Tells the client to reload, because it may have missed changes before it subscribed.
  virtual bool send_reset() = 0;
  virtual bool send(bureau::news const&) = 0;
  virtual bool is_open() const = 0;
  virtual void close() = 0;
};

// Live feed of durable changes to tasks, terminals, balances and inboxes. Thread-safe. The
// transport bounds the number of subscribers.
class change_feed final : public bureau::news_listener {
 public:
  void subscribe(change_filter, std::unique_ptr<change_subscriber>);
  void on_news(std::span<bureau::news const>) override;
  void close();

 private:
  struct subscription {
    change_filter filter;
    std::unique_ptr<change_subscriber> client;
  };
  std::mutex mutex_;
  std::vector<subscription> subscriptions_;
};

}  // namespace chepiao::agency
