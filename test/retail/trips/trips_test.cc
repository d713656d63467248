#include <atomic>
#include <chrono>
#include <cstddef>
#include <memory>
#include <vector>

#include <gtest/gtest.h>

#include "retail/trips/trip_feed.h"
#include "retail/trips/trip_list.h"
#include "test/support/manual_clock.h"
#include "test/support/ticket_bits.h"

namespace chepiao::trips {
namespace {

instant hour(int n) {
  return instant{std::chrono::hours{n}};
}

// Outward from 10 to 12, and back from 50 to 52.
stored_order return_trip() {
  auto order = stored_order{};
  order.status = order_status::ticketed;
  for (auto const departs : {10, 50}) {
    order.tickets.emplace_back();
    auto& leg = order.routes.emplace_back().sold;
    leg.from.at = hour(departs);
    leg.to.at = hour(departs + 2);
  }
  return order;
}

TEST(upcoming_trip, lasts_until_two_hours_after_its_last_arrival) {
  auto order = return_trip();
  EXPECT_EQ(next_departure(order, hour(13)), hour(10));
  EXPECT_EQ(next_departure(order, hour(14)), hour(50));
  EXPECT_FALSE(next_departure(order, hour(54)));
  order.routes[1].status.arrival_delay = std::chrono::hours{3};
  EXPECT_EQ(next_departure(order, hour(56)), hour(50));
}

TEST(upcoming_trip, keeps_a_refunded_ticket_only_if_its_train_is_cancelled) {
  auto order = return_trip();
  order.refunded = ticket_bits(0b01);
  EXPECT_EQ(next_departure(order, hour(0)), hour(50));
  order.routes[0].status.cancelled = true;
  EXPECT_EQ(next_departure(order, hour(0)), hour(10));
  order.changed = ticket_bits(0b01);  // moved to another train, which has its own order
  EXPECT_EQ(next_departure(order, hour(0)), hour(50));
}

struct fake_subscriber final : trip_subscriber {
  void notify() override {}
  bool is_open() const override { return open; }
  void close() override { open = false; }

  std::atomic<bool> open = true;
};

TEST(trip_feed_limits, free_the_places_of_closed_and_old_subscriptions) {
  auto time = test::manual_clock{hour(0)};
  auto feed = trip_feed{time};
  auto clients = std::vector<std::shared_ptr<fake_subscriber>>{};
  for (auto i = std::size_t{0}; i < trip_feed::kSubscribersMax; ++i) {
    auto const account = account_id{i / trip_feed::kPerAccountMax};
    ASSERT_TRUE(feed.has_room(account));
    feed.subscribe(account, clients.emplace_back(std::make_shared<fake_subscriber>()));
  }
  auto const newcomer = account_id{9999};
  EXPECT_FALSE(feed.has_room(newcomer));

  clients.back()->close();
  EXPECT_TRUE(feed.has_room(newcomer));
  EXPECT_FALSE(feed.has_room(account_id{0}));

  time.advance(std::chrono::minutes{15});
  EXPECT_TRUE(feed.has_room(account_id{0}));
  EXPECT_FALSE(clients.front()->is_open());
}

}  // namespace
}  // namespace chepiao::trips
