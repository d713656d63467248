#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <span>
#include <unordered_map>
#include <vector>

#include "platform/base/clock.h"
#include "platform/runtime/bell_thread.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/order_store.h"

namespace chepiao::trips {

// One client of the feed. No method may block.
class trip_subscriber {
 public:
  virtual ~trip_subscriber() = default;
  virtual void notify() = 0;
  virtual bool is_open() const = 0;
  virtual void close() = 0;
};

// Change feed by account. Notifies a subscriber, at most ten times a second, when an order of its
// account, the train of such an order or one of its watch jobs has changed. Thread-safe.
//
// The flush thread only queues its batch, and does not even do that without subscribers. The feed's
// own thread matches the events against the orders and departures that each subscription follows.
class trip_feed final : public durable_listener {
 public:
  static constexpr auto kSubscribersMax = std::size_t{512};
  static constexpr auto kPerAccountMax = std::size_t{8};

  explicit trip_feed(clock const&);
  ~trip_feed() override;

  void start();
  void stop();

  struct subscription;
  bool has_room(account_id);
  // Follows the account's new orders from now on. A subscription ends after a quarter of an hour,
  // so that its client has to authenticate again.
  std::shared_ptr<subscription> subscribe(account_id, std::shared_ptr<trip_subscriber>);
  // Follows existing orders too, which must have been read after subscribe(). Then notifies once,
  // which covers whatever happened to them in between.
  void follow(subscription&, std::span<stored_order const>);

  // For changes that the journal does not record.
  void notify(account_id);
  void on_durable(std::uint64_t seq, shared_records const&) override;

 private:
  struct changes;
  void deliver();
  void note(event const&, changes&);
  void remove_ended();

  clock const& time_;
  std::atomic<bool> has_subscribers_ = false;

  std::mutex queue_mutex_;  // apart from mutex_, so that the flush thread never waits for matching
  std::vector<shared_records> queue_;
  std::size_t queued_records_ = 0;
  bool has_overflowed_ = false;

  std::mutex mutex_;
  std::unordered_multimap<account_id, std::shared_ptr<subscription>> subscriptions_;

  bell_thread worker_{"trip-feed", {.pause = milliseconds{100}, .sleep_max = milliseconds{5'000}}};
};

}  // namespace chepiao::trips
