#include "retail/trips/trip_feed.h"

#include <algorithm>
#include <chrono>
#include <concepts>
#include <tuple>
#include <unordered_set>
#include <utility>
#include <variant>

namespace chepiao::trips {
namespace {

constexpr auto kSubscriptionLifetime = std::chrono::minutes{15};
constexpr auto kQueuedRecordsMax = std::size_t{32'768};
constexpr auto kFollowedOrdersMax = std::size_t{4096};

template <typename Event, typename... Kinds>
concept one_of = (std::same_as<Event, Kinds> || ...);

template <typename Id>
bool overlap(std::unordered_set<Id> const& a, std::unordered_set<Id> const& b) {
  auto const& [smaller, larger] = a.size() < b.size() ? std::tie(a, b) : std::tie(b, a);
  return std::ranges::any_of(smaller, [&all = larger](Id const& id) { return all.contains(id); });
}

}  // namespace

struct trip_feed::subscription {
  std::shared_ptr<trip_subscriber> client;
  instant ends_at{};
  std::unordered_set<order_id> orders = {};
  std::unordered_set<departure_id> departures = {};
  bool is_due = false;

  void follow_trains(std::span<held_ticket const> tickets) {
    for (auto const& ticket : tickets) {
      departures.insert(ticket.departure);
    }
  }
};

// What a run of events has changed.
struct trip_feed::changes {
  std::unordered_set<order_id> orders;
  std::unordered_set<departure_id> departures;
};

trip_feed::trip_feed(clock const& time) : time_{time} {}

trip_feed::~trip_feed() {
  stop();
}

void trip_feed::start() {
  worker_.start([this] {
    deliver();
    return milliseconds::max();
  });
}

void trip_feed::stop() {
  worker_.stop();
  auto const lock = std::scoped_lock{mutex_};
  subscriptions_.clear();
  has_subscribers_ = false;
}

bool trip_feed::has_room(account_id account) {
  auto const lock = std::scoped_lock{mutex_};
  auto const fits = [&] {
    return subscriptions_.size() < kSubscribersMax &&
           subscriptions_.count(account) < kPerAccountMax;
  };
  if (!fits()) {
    remove_ended();
  }
  return fits();
}

std::shared_ptr<trip_feed::subscription> trip_feed::subscribe(
    account_id account, std::shared_ptr<trip_subscriber> client) {
  auto added = std::make_shared<subscription>(
      subscription{.client = std::move(client), .ends_at = time_.now() + kSubscriptionLifetime});
  auto const lock = std::scoped_lock{mutex_};
  subscriptions_.emplace(account, added);
  has_subscribers_ = true;
  return added;
}

void trip_feed::follow(subscription& target, std::span<stored_order const> orders) {
  auto const lock = std::scoped_lock{mutex_};
  for (auto const& order : orders) {
    target.orders.insert(order.order);
    target.follow_trains(order.tickets);
  }
  target.client->notify();
}

void trip_feed::notify(account_id account) {
  auto const lock = std::scoped_lock{mutex_};
  for (auto [it, end] = subscriptions_.equal_range(account); it != end; ++it) {
    it->second->is_due = true;
    worker_.ring();
  }
}

void trip_feed::on_durable(std::uint64_t, shared_records const& records) {
  if (!has_subscribers_ || records->empty()) {
    return;
  }
  auto const lock = std::scoped_lock{queue_mutex_};
  if (queued_records_ > kQueuedRecordsMax) {
    has_overflowed_ = true;
    return;
  }
  queued_records_ += records->size();
  queue_.push_back(records);
  if (queue_.size() == 1) {
    worker_.ring();
  }
}

void trip_feed::deliver() {
  auto queue_lock = std::unique_lock{queue_mutex_};
  auto const batches = std::exchange(queue_, {});
  auto const has_missed_events = std::exchange(has_overflowed_, false);
  queued_records_ = 0;
  queue_lock.unlock();

  auto const lock = std::scoped_lock{mutex_};
  auto changed = changes{};
  for (auto const& batch : batches) {
    for (auto const& each : *batch) {
      for (auto const& happened : each.events) {
        note(happened, changed);
      }
    }
  }
  for (auto const& [account, each] : subscriptions_) {
    if (has_missed_events) {
      each->client->close();  // its client subscribes again, and reloads
    } else if (std::exchange(each->is_due, false) || overlap(each->orders, changed.orders) ||
               overlap(each->departures, changed.departures)) {
      each->client->notify();
    }
  }
  remove_ended();
}

// Also extends the subscriptions by the orders and departures that the event brings.
void trip_feed::note(event const& happened, changes& changed) {
  auto const visitor = [&]<typename Event>(Event const& e) {
    if constexpr (one_of<Event, order_reserved, order_waitlisted, card_ordered>) {
      for (auto [it, end] = subscriptions_.equal_range(e.account); it != end; ++it) {
        it->second->is_due = true;
        it->second->orders.insert(e.order);
        if constexpr (std::same_as<Event, order_reserved>) {
          it->second->follow_trains(e.tickets);
        }
      }
    } else if constexpr (std::same_as<Event, order_granted>) {
      for (auto const& [account, each] : subscriptions_) {
        if (each->orders.contains(e.order)) {
          each->is_due = true;
          each->follow_trains(e.tickets);
        }
      }
    } else if constexpr (std::same_as<Event, departure_revised>) {
      for (auto const& [account, each] : subscriptions_) {
        if (each->departures.contains(e.departure)) {
          each->is_due = true;
          each->departures.insert(e.successor);
        }
      }
      for (auto const& wish : e.wishes) {
        changed.orders.insert(wish.order);
      }
    } else if constexpr (one_of<Event, departure_cancelled, departure_shortened,
                                departure_restocked, departure_status_set>) {
      changed.departures.insert(e.departure);
    } else if constexpr (requires { changed.orders.insert(e.order); }) {
      changed.orders.insert(e.order);
    }
  };
  std::visit(visitor, happened);
}

void trip_feed::remove_ended() {
  auto const now = time_.now();
  std::erase_if(subscriptions_, [now](auto const& entry) {
    auto& each = *entry.second;
    if (each.ends_at <= now || each.orders.size() > kFollowedOrdersMax) {
      each.client->close();
    }
    return !each.client->is_open();
  });
  has_subscribers_ = !subscriptions_.empty();
}

}  // namespace chepiao::trips
