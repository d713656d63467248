#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sales/read_model/order_store.h"
#include "test/sales/engine/audited.h"
#include "test/sales/engine/desk.h"
#include "test/sales/engine/folded.h"
#include "test/support/temporary_folder.h"

namespace chepiao::disruption_tests {
namespace {

using test::desk;
using test::hold_of;
using test::kToday;
using test::leg_of;
using test::small_world;

constexpr auto kTrain = service_id{0};
constexpr auto kNext = service_id{1};
constexpr auto kLast = service_id{2};
constexpr auto kDeparture = departure_id{kTrain, kToday};
constexpr auto kNextDeparture = departure_id{kNext, kToday};
constexpr auto kLastDeparture = departure_id{kLast, kToday};

// G1 is the one that will not run. G2 goes the same way with fewer seats, G3 only the first half.
small_world three_trains(std::uint16_t seats, std::uint16_t seats_next, std::uint16_t seats_last) {
  auto world = small_world{};
  world.add({.number = "G1", .stops = {"A", "B", "C"}, .classes = {{"second", seats}}});
  world.add({.number = "G2",
             .stops = {"Z", "A", "B", "C"},
             .classes = {{"second", seats_next}},
             .departs_s = 9 * 3600});
  world.add({.number = "G3",
             .stops = {"A", "B"},
             .classes = {{"second", seats_last}},
             .departs_s = 11 * 3600});
  world.limits.unpaid_orders_per_account_max = 1'000;
  world.limits.open_orders_per_account_max = 10'000;
  world.finish();
  return world;
}

void sell(desk& d, std::uint64_t n, leg_request leg, std::size_t people = 1) {
  auto const account = account_id{n};
  ASSERT_TRUE(d.ask(hold_of(n, {std::move(leg)}, people, account)).has_value());
  ASSERT_TRUE(
      d.ask(pay_order{.order = {0, n}, .account = account, .method = payment_method::sandbox})
          .has_value());
}

std::uint16_t free_on(desk const& d, departure_id id, std::uint16_t from, std::uint16_t to) {
  auto const* const counts = d.seats.find(id);
  return counts == nullptr ? std::uint16_t{0}
                           : counts->free({}, stop_index{from}, stop_index{to}).value_or(0);
}

order_status status_of(desk const& d, std::uint64_t n) {
  return d.machine.find_order({0, n}, account_id{n}).value().status;
}

TEST(cancelled_departure, is_not_sold_any_more) {
  auto const world = three_trains(10, 10, 10);
  auto d = desk{world};
  ASSERT_TRUE(d.ask(cancel_departure{kDeparture, {}}).has_value());
  d.run_timers();
  EXPECT_EQ(d.ask(hold_of(1, {leg_of(kTrain, 0, 2)})).error().code,
            refusal_code::departure_cancelled);
  EXPECT_EQ(free_on(d, kDeparture, 0, 2), 0);
}

TEST(cancelled_departure, cannot_be_cancelled_again) {
  auto const world = three_trains(10, 10, 10);
  auto d = desk{world};
  ASSERT_TRUE(d.ask(cancel_departure{kDeparture, {}}).has_value());
  EXPECT_EQ(d.ask(cancel_departure{kDeparture, {}}).error().code, refusal_code::already_cancelled);
}

TEST(cancelled_departure, must_exist_and_not_be_over) {
  auto const world = three_trains(10, 10, 10);
  auto d = desk{world};
  EXPECT_EQ(d.ask(cancel_departure{{service_id{7}, kToday}, {}}).error().code,
            refusal_code::unknown_departure);
  EXPECT_EQ(d.ask(cancel_departure{kDeparture, {kDeparture}}).error().code,
            refusal_code::unknown_departure);
  EXPECT_EQ(d.ask(cancel_departure{{kTrain, kToday + -1}, {}}).error().code,
            refusal_code::departed);
}

TEST(cancelled_departure, gives_the_whole_price_back_even_just_before_it_leaves) {
  auto const world = three_trains(10, 10, 10);
  auto d = desk{world};
  sell(d, 1, leg_of(kTrain, 0, 2), 2);
  d.clock.advance(seconds{90 * 60});  // 07:56:40, it leaves at 08:00
  ASSERT_TRUE(d.ask(cancel_departure{kDeparture, {}}).has_value());
  d.run_timers();
  auto const order = d.machine.find_order({0, 1}, account_id{1}).value();
  EXPECT_EQ(order.status, order_status::refunded);
  EXPECT_EQ(order.returned, order.total);
}

TEST(cancelled_departure, ends_a_hold_that_is_not_paid) {
  auto const world = three_trains(10, 10, 10);
  auto d = desk{world};
  ASSERT_TRUE(d.ask(hold_of(1, {leg_of(kTrain, 0, 1)})).has_value());
  ASSERT_TRUE(d.ask(cancel_departure{kDeparture, {kNextDeparture}}).has_value());
  d.run_timers();
  EXPECT_EQ(status_of(d, 1), order_status::cancelled);
}

TEST(cancelled_departure, moves_who_bought_first_to_the_first_train_with_seats) {
  auto const world = three_trains(10, 2, 1);
  auto d = desk{world};
  for (auto n = std::uint64_t{1}; n <= 4; ++n) {
    sell(d, n, leg_of(kTrain, 0, 1));
    d.clock.advance(seconds{1});
  }
  ASSERT_TRUE(d.ask(cancel_departure{kDeparture, {kNextDeparture, kLastDeparture}}).has_value());
  d.run_timers();
  EXPECT_EQ(status_of(d, 1), order_status::changed);
  EXPECT_EQ(status_of(d, 2), order_status::changed);
  EXPECT_EQ(status_of(d, 3), order_status::changed);
  EXPECT_EQ(status_of(d, 4), order_status::refunded);
  EXPECT_EQ(free_on(d, kNextDeparture, 1, 2), 0);
  EXPECT_EQ(free_on(d, kLastDeparture, 0, 1), 0);
  test::expect_clean(d.history);
}

TEST(cancelled_departure, does_not_seat_a_passenger_twice_on_the_other_train) {
  auto const world = three_trains(10, 10, 10);
  auto d = desk{world};
  sell(d, 1, leg_of(kTrain, 0, 1));
  auto again = hold_of(2, {leg_of(kNext, 2, 3)}, 1, account_id{2});
  again.passengers = hold_of(1, {}).passengers;  // the same person, later on the other train
  ASSERT_TRUE(d.ask(again).has_value());
  ASSERT_TRUE(d.ask(cancel_departure{kDeparture, {kNextDeparture}}).has_value());
  d.run_timers();
  EXPECT_EQ(status_of(d, 1), order_status::refunded);
}

TEST(shortened_departure, leaves_those_alone_who_travel_where_it_runs) {
  auto const world = three_trains(10, 10, 10);
  auto d = desk{world};
  sell(d, 1, leg_of(kTrain, 0, 1));
  sell(d, 2, leg_of(kTrain, 0, 2));
  sell(d, 3, leg_of(kTrain, 1, 2));
  ASSERT_TRUE(d.ask(shorten_departure{kDeparture, stop_index{0}, stop_index{1}, {}}).has_value());
  d.run_timers();
  EXPECT_EQ(status_of(d, 1), order_status::ticketed);
  EXPECT_EQ(status_of(d, 2), order_status::refunded);
  EXPECT_EQ(status_of(d, 3), order_status::refunded);
  EXPECT_EQ(free_on(d, kDeparture, 0, 1), 9);
  EXPECT_EQ(free_on(d, kDeparture, 0, 2), 0);
  EXPECT_EQ(d.ask(hold_of(9, {leg_of(kTrain, 0, 2)})).error().code, refusal_code::not_served);
  EXPECT_TRUE(d.ask(hold_of(9, {leg_of(kTrain, 0, 1)})).has_value());
  test::expect_clean(d.history);
}

TEST(shortened_departure, never_runs_further_again) {
  auto const world = three_trains(10, 10, 10);
  auto d = desk{world};
  auto const part = [](std::uint16_t from, std::uint16_t to) {
    return shorten_departure{kDeparture, stop_index{from}, stop_index{to}, {}};
  };
  ASSERT_TRUE(d.ask(part(0, 1)).has_value());
  EXPECT_EQ(d.ask(part(0, 2)).error().code, refusal_code::not_served);
  EXPECT_EQ(d.ask(part(0, 1)).error().code, refusal_code::not_served);
  EXPECT_EQ(d.ask(part(1, 1)).error().code, refusal_code::not_served);
  EXPECT_TRUE(d.ask(cancel_departure{kDeparture, {}}).has_value());
}

TEST(shortened_departure, may_be_cancelled_though_it_no_longer_began_at_its_first_stop) {
  auto const world = three_trains(10, 10, 10);
  auto d = desk{world};
  sell(d, 1, leg_of(kTrain, 1, 2));
  ASSERT_TRUE(d.ask(shorten_departure{kDeparture, stop_index{1}, stop_index{2}, {}}).has_value());
  d.run_timers();
  EXPECT_EQ(status_of(d, 1), order_status::ticketed);
  ASSERT_TRUE(d.ask(cancel_departure{kDeparture, {}}).has_value());
  d.run_timers();
  EXPECT_EQ(status_of(d, 1), order_status::refunded);
  test::expect_clean(d.history);
}

TEST(cancelled_departure, moves_who_was_about_to_change_to_that_very_train) {
  auto world = three_trains(10, 10, 10);
  world.after_sale = rulebook::parse(R"(
[[set]]
id = 1
name = "free"
valid_from = 2020-01-01
[set.refund]
rounding = { step = 100, mode = "down" }
tiers = [{ at_least = "0h", percent = 0 }]
[set.change]
times = "any"
rounding = { step = 100, mode = "down" }
after_departure = "refused"
cheaper = "whole"
boarding_station = "free"
destination = "free"
tiers = [{ base = "old", percent = 0 }]
)",
                                     "rules.toml");
  world.after_sale->bind(world.schedule);
  auto d = desk{world};
  sell(d, 1, leg_of(kTrain, 0, 1));
  ASSERT_TRUE(d.ask(change_tickets{.order = {0, 1},
                                   .account = account_id{1},
                                   .tickets = {},
                                   .new_order = {0, 2},
                                   .leg = leg_of(kNext, 1, 3)})
                  .has_value());  // dearer, and not paid yet
  ASSERT_TRUE(d.ask(cancel_departure{kDeparture, {kNextDeparture}}).has_value());
  d.run_timers();
  EXPECT_EQ(d.machine.find_order({0, 2}, account_id{1}).value().status, order_status::cancelled);
  EXPECT_EQ(status_of(d, 1), order_status::changed);
  EXPECT_EQ(free_on(d, kNextDeparture, 1, 2), 9);
  test::expect_clean(d.history);
}

// Two parts of one order, moved one after the other: each becomes an order of its own.
TEST(cancelled_departure, moves_other_tickets_of_an_order_whose_first_move_is_over) {
  auto const world = three_trains(10, 10, 10);
  auto d = desk{world};
  auto both = hold_of(1, {leg_of(kTrain, 0, 1), leg_of(kTrain, 1, 2)}, 1, account_id{1});
  ASSERT_TRUE(d.ask(both).has_value());
  ASSERT_TRUE(
      d.ask(pay_order{.order = {0, 1}, .account = account_id{1}, .method = payment_method::sandbox})
          .has_value());
  auto const moved_to = [&] {
    for (auto at = d.history.rbegin(); at != d.history.rend(); ++at) {
      for (auto const& one : at->events) {
        if (auto const* const made = std::get_if<order_reserved>(&one)) {
          return made->order;
        }
      }
    }
    return order_id{};
  };
  ASSERT_TRUE(d.ask(shorten_departure{kDeparture, stop_index{0}, stop_index{1}, {kNextDeparture}})
                  .has_value());
  d.run_timers();
  auto const first = moved_to();
  ASSERT_NE(first, (order_id{0, 1}));
  ASSERT_TRUE(
      d.ask(refund_tickets{.order = first, .account = account_id{1}, .tickets = {}}).has_value());
  ASSERT_TRUE(d.ask(cancel_departure{kDeparture, {kNextDeparture}}).has_value());
  d.run_timers();
  EXPECT_EQ(status_of(d, 1), order_status::changed);
  EXPECT_NE(moved_to(), first);
  test::expect_clean(d.history);
}

// ---- a thousand tickets

constexpr auto kTickets = std::uint64_t{1'000};
constexpr auto kNextSeats = std::uint16_t{300};

std::unique_ptr<desk> sold_out_train(small_world const& world) {
  auto d = std::make_unique<desk>(world);
  for (auto n = std::uint64_t{1}; n <= kTickets; ++n) {
    sell(*d, n, leg_of(kTrain, 0, 2));
    d->clock.advance(milliseconds{1});
  }
  return d;
}

// The server died and comes back with what the journal has.
std::unique_ptr<desk> revived(small_world const& world, desk const& before) {
  auto out = std::make_unique<desk>(world);
  out->clock.advance(before.clock.now() - out->clock.now());
  for (auto const& one : before.history) {
    out->machine.apply(one);
  }
  out->history = before.history;
  return out;
}

void run_one_timer(desk& d) {
  (void)d.ask(d.machine.next_due()->body);
}

bool is_being_served(desk const& d) {
  auto const due = d.machine.next_due();
  return due && std::holds_alternative<serve_disruptions>(due->body);
}

// What the buyers read in the end, each once.
std::map<account_id, std::vector<notice>> notices_of(order_store& store) {
  auto out = std::map<account_id, std::vector<notice>>{};
  for (auto n = std::uint64_t{1}; n <= kTickets; ++n) {
    out[account_id{n}] =
        store.notices_of(account_id{n}, std::numeric_limits<std::int64_t>::max(), 100);
  }
  return out;
}

void tell(order_store& store,
          std::vector<record> const& history,
          std::size_t from,
          std::size_t to) {
  for (auto i = from; i < to; ++i) {
    auto const row = order_store::batch{
        .seq = i + 1, .records = std::make_shared<std::vector<record> const>(1, history[i])};
    store.apply(std::span{&row, 1});
  }
}

// A snapshot in the middle of the work knows who is still to be moved or refunded.
TEST(cancelled_departure_of_a_thousand_tickets, goes_on_after_a_snapshot) {
  auto const world = three_trains(kTickets, kNextSeats, 10);
  auto d = sold_out_train(world);
  ASSERT_TRUE(d->ask(cancel_departure{kDeparture, {kNextDeparture}}).has_value());
  run_one_timer(*d);
  ASSERT_TRUE(is_being_served(*d));
  auto const again = test::reloaded(world, d->machine);
  auto const due = again.next_due();
  ASSERT_TRUE(due.has_value());
  EXPECT_TRUE(std::holds_alternative<serve_disruptions>(due->body));
  EXPECT_EQ(again.state_root(), d->machine.state_root());
}

TEST(cancelled_departure_of_a_thousand_tickets, moves_or_refunds_all_and_tells_each_once) {
  auto const world = three_trains(kTickets, kNextSeats, 10);
  auto d = sold_out_train(world);
  ASSERT_TRUE(d->ask(cancel_departure{kDeparture, {kNextDeparture}}).has_value());
  // It dies after every seventh step of the work, and goes on where it was.
  for (auto steps = 1; is_being_served(*d); ++steps) {
    run_one_timer(*d);
    if (steps % 7 == 0) {
      d = revived(world, *d);
    }
  }
  test::expect_clean(d->history);
  auto moved = std::uint64_t{0};
  for (auto n = std::uint64_t{1}; n <= kTickets; ++n) {
    auto const order = d->machine.find_order({0, n}, account_id{n}).value();
    moved += order.status == order_status::changed ? 1 : 0;
    EXPECT_EQ(order.status, n <= kNextSeats ? order_status::changed : order_status::refunded) << n;
    EXPECT_EQ(order.returned, n <= kNextSeats ? minor_units{} : order.total) << n;
  }
  EXPECT_EQ(moved, kNextSeats);
  EXPECT_EQ(d->machine.count().live_tickets, kNextSeats);
  EXPECT_EQ(free_on(*d, kNextDeparture, 1, 3), 0);

  // The order store dies in the middle as well, and is told some of it twice.
  auto const folder = test::temporary_folder{};
  {
    auto store = order_store{folder.path()};
    tell(store, d->history, 0, d->history.size() - 50);
  }
  auto store = order_store{folder.path()};
  tell(store, d->history, d->history.size() - 80, d->history.size());
  for (auto const& [account, told] : notices_of(store)) {
    auto const n = std::to_underlying(account);
    ASSERT_EQ(told.size(), 1U) << n;
    EXPECT_EQ(told[0].order, (order_id{0, n}));
    EXPECT_EQ(told[0].kind, n <= kNextSeats ? notice_kind::moved : notice_kind::refunded);
  }
}

TEST(cancelled_departure_of_a_thousand_tickets, is_served_the_same_from_a_snapshot) {
  auto const world = three_trains(kTickets, kNextSeats, 10);
  auto d = sold_out_train(world);
  ASSERT_TRUE(d->ask(cancel_departure{kDeparture, {kNextDeparture}}).has_value());
  for (auto i = 0; i < 100; ++i) {
    run_one_timer(*d);
  }
  auto saved = byte_writer{};
  d->machine.save(saved);
  auto other = desk{world};
  auto in = byte_reader{saved.bytes()};
  other.machine.load(in);
  other.clock.advance(d->clock.now() - other.clock.now());
  d->run_timers();
  other.run_timers();
  EXPECT_EQ(d->machine.state_root(), other.machine.state_root());
}

}  // namespace
}  // namespace chepiao::disruption_tests
