#include "back_office/departure_board/departure_fold.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include <gtest/gtest.h>

#include "back_office/departure_board/board.h"
#include "back_office/departure_board/departure_rows.h"
#include "catalog/timetable/position.h"
#include "test/sales/engine/desk.h"
#include "test/sales/read_model/changed_booking.h"
#include "test/support/seeded_rng.h"

namespace chepiao::departure_fold_tests {
namespace {

using namespace std::chrono_literals;
using test::hold_of;
using test::kToday;
using test::leg_of;

constexpr auto kOwner = account_id{1};
constexpr auto kMorning = service_id{0};
constexpr auto kNight = service_id{1};
constexpr auto kDays = 6;

test::small_world board_world() {
  auto world = test::small_world{};
  world.add({.number = "G10", .stops = {"A", "B", "C", "D"}, .classes = {{"second", 6, 50}}});
  world.add({.number = "G2",
             .stops = {"A", "B", "C", "D"},
             .classes = {{"second", 4}},
             .departs_s = 23 * 3600 + 1800,
             .seats_per_row = 2});
  world.limits.unpaid_orders_per_account_max = 1000;
  world.limits.waitlist.requests_per_account_max = 1000;
  world.finish();
  return world;
}

// The morning train gets a new id and loses its second stop.
void replace_morning_train(timetable& t) {
  auto other = t.services[0];
  other.id = service_id{2};
  other.key = "next season";
  other.calls.erase(other.calls.begin() + 1);
  t.services[0].calls.clear();
  t.services.push_back(std::move(other));
}

class departure_board : public testing::Test {
 protected:
  departure_board() { db.execute(definition.schema); }

  // By default with a new fold, so that nothing survives in memory.
  void fold(bool restarts = true) {
    if (restarts || !current) current = definition.make(db);
    for (; folded < d.history.size(); ++folded) {
      current->apply(folded + 1, d.history[folded]);
      for (auto const& each : d.history[folded].events) {
        seen.insert(each.index());
        if (auto const* const e = std::get_if<order_reserved>(&each)) orders.push_back(e->order);
        if (auto const* const e = std::get_if<order_waitlisted>(&each)) orders.push_back(e->order);
      }
    }
    current->flush();
  }

  void activate(std::function<void(timetable&)> const& edit) {
    auto next = std::make_shared<timetable>(world.schedule);
    edit(*next);
    next->build_index();
    auto version = std::make_shared<catalog_snapshot>();
    version->version = catalog_version{std::to_underlying(d.machine.version_in_force()) + 1};
    version->content = {
        .schedule = next, .prices = std::make_shared<tariff const>(world.prices), .rules = nullptr};
    version->limits = world.limits;
    auto const decided = d.machine.decide_activation(
        {version, d.machine.version_in_force(), conflict_policy::move}, d.clock.now());
    ASSERT_TRUE(decided && decided->happened);
    d.machine.activate(*decided);
    d.history.push_back(decided.value().happened.value());
    schedule = next;
    d.run_timers();
  }

  // Many of these are refused, which is part of the mix.
  void act_at_random(std::uint64_t n) {
    auto const pick = [&](std::size_t end) {
      return static_cast<std::uint16_t>(random.below(end));
    };
    auto const& train = schedule->services[schedule->services.size() - 1 - pick(2)];
    auto const from = pick(train.segments());
    auto leg =
        leg_of(train.id, from, static_cast<std::uint16_t>(from + 1 + pick(train.segments() - from)),
               kToday + 2 + pick(kDays));
    auto const old = orders.empty() ? order_id{} : orders[pick(orders.size())];
    auto const choice = pick(100);
    if (choice < 60) {
      leg.standing = standing_choice::if_no_seat;
      auto const hold = hold_of(n, {leg}, 1U + pick(2));
      if (!d.ask(hold)) {
        std::ignore = d.ask(join_waitlist{.order = hold.order,
                                          .account = kOwner,
                                          .wishes = {{leg.departure, leg.from, leg.to}},
                                          .passengers = hold.passengers});
      }
      if (choice < 50) std::ignore = d.ask(pay_order{hold.order, kOwner, {}});
    } else if (choice < 75) {
      std::ignore = d.ask(refund_tickets{old, kOwner, {0}});
    } else if (choice < 88) {
      std::ignore = d.ask(change_tickets{old, kOwner, {}, {0, n}, leg});
      std::ignore = d.ask(pay_order{{0, n}, kOwner, {}});
    } else if (choice < 93) {
      std::ignore = d.ask(cancel_order{old, kOwner});
    } else if (choice < 97) {
      std::ignore = d.ask(restock_departure{leg.departure, schedule->formations[pick(2)].name, {}});
    } else if (choice < 99) {
      std::ignore = d.ask(shorten_departure{leg.departure, leg.from, leg.to, {}});
    } else {
      std::ignore = d.ask(cancel_departure{leg.departure, {{kNight, leg.departure.day + 1}}});
    }
    d.clock.advance(30s);
    d.run_timers();
  }

  // Counts again from the engine's orders.
  void expect_counts_of_the_engine() {
    auto sold = std::map<departure_id, std::int32_t>{};
    auto by_segment = std::map<std::pair<departure_id, std::size_t>, std::int32_t>{};
    for (auto const id : orders) {
      auto const order = d.machine.find_order(id).value_or(order_view{});
      for (auto i = 0U; order.status == order_status::ticketed && i < order.tickets.size(); ++i) {
        auto const& t = order.tickets[i];
        auto const count = !order.refunded.has(i) ? 1 : 0;
        sold[t.departure] += count;
        for (auto at = position(t.from); at < position(t.to); ++at) {
          by_segment[{t.departure, at}] += count;
        }
      }
    }
    for (auto const& open : d.machine.open_departures()) {
      SCOPED_TRACE(to_text(open.departure));
      auto const shown = find_departure_record(db, open.departure).value();
      auto const truth = d.machine.find_departure(open.departure).value();
      EXPECT_EQ(shown.sold, sold[shown.id]);
      EXPECT_EQ(shown.sold + shown.held, truth.tickets);
      EXPECT_EQ(shown.waiting_orders, truth.waiting);
      EXPECT_EQ(std::pair(shown.runs_from, shown.runs_to),
                std::pair(truth.runs_from, truth.runs_to));
      EXPECT_TRUE(shown.layout == open.layout || shown.is_cancelled());  // that keeps its stops
      for (auto at = std::size_t{0}; at + 1 < shown.stops; ++at) {
        EXPECT_EQ(shown.classes.at(0).sold.at(at), (by_segment[{shown.id, at}]));
      }
    }
    EXPECT_EQ(
        db.query_text("SELECT sum(departures) || ' ' || sum(sold_segments) FROM departure_days"),
        db.query_text("SELECT count(*) || ' ' || sum(sold_segments) FROM departures WHERE seats"));
  }

  std::vector<std::string> board(board_query query) {
    fold();
    query.last_day = std::max(query.first_day, query.last_day);
    auto out = std::vector<std::string>{};
    for (auto const& [each, stop] : read_board(db, *schedule, query).entries) {
      out.push_back(train_title(each.route.run.numbers) + " day " +
                    std::to_string(each.id.day - kToday) + " sold " + std::to_string(each.sold));
    }
    return out;
  }

  template <typename Event>
  bool has_seen() const {
    return seen.contains(event{Event{}}.index());
  }

  test::small_world world = board_world();
  std::shared_ptr<timetable const> schedule = std::make_shared<timetable>(world.schedule);
  test::desk d{world};
  test::seeded_rng random{24};
  sql::connection db{":memory:"};
  fold_definition definition = departure_fold_definition(true);
  std::unique_ptr<reporting_fold> current;
  std::size_t folded = 0;
  std::vector<order_id> orders;
  std::set<std::size_t> seen;
};

using lines = std::vector<std::string>;

TEST_F(departure_board, counts_what_the_engine_has_after_a_random_mix) {
  for (auto n = std::uint64_t{1}; n <= 600 && !HasFailure(); ++n) {
    act_at_random(n);
    if (n == 300) {
      activate(replace_morning_train);
    }
    if (n % 5 == 0) {
      fold(n % 35 == 0);
      expect_counts_of_the_engine();
    }
  }
  EXPECT_TRUE(has_seen<order_granted>() && has_seen<tickets_changed>() &&
              has_seen<order_expired>());
  EXPECT_TRUE(has_seen<departure_revised>() && has_seen<departure_restocked>() &&
              has_seen<departure_shortened>() && has_seen<departure_cancelled>());
}

TEST_F(departure_board, counts_a_hold_once_over_several_transactions_of_one_fold) {
  auto const id = departure_id{kMorning, kToday + 1};
  auto const lasting = definition.make(db);
  auto const held_and_sold = [&] {
    for (; folded < d.history.size(); ++folded) {
      lasting->apply(folded + 1, d.history[folded]);
    }
    lasting->flush();
    auto const shown = find_departure_record(db, id).value();
    return std::pair{shown.held, shown.sold};
  };
  ASSERT_TRUE(d.ask(hold_of(1, {leg_of(kMorning, 0, 2, id.day)}, 3)));
  EXPECT_EQ(held_and_sold(), std::pair(3, 0));
  ASSERT_TRUE(d.ask(hold_of(2, {leg_of(kMorning, 0, 2, id.day)}, 2)));
  ASSERT_TRUE(d.ask(pay_order{{0, 1}, kOwner, {}}));
  EXPECT_EQ(held_and_sold(), std::pair(2, 3));
  ASSERT_TRUE(d.ask(cancel_order{{0, 2}, kOwner}));
  EXPECT_EQ(held_and_sold(), std::pair(0, 3));
}

TEST_F(departure_board, counts_a_borrowed_seat_once) {
  auto const id = departure_id{kMorning, kToday + 1};
  auto const held_and_sold_after = [&](std::vector<event> const& events) {
    d.history.push_back({.at = d.clock.now(), .identity = {}, .result = {}, .events = events});
    fold();
    auto const shown = find_departure_record(db, id).value();
    return std::pair{shown.held, shown.sold};
  };
  auto const old = d.ask(hold_of(1, {leg_of(kMorning, 0, 2, id.day)})).value();
  ASSERT_TRUE(d.ask(pay_order{old.order, kOwner, {}}));
  auto const change = order_reserved{
      .order = {0, 2},
      .money = {},
      .tickets = old.tickets,
      .replaces = exchange{.order = old.order, .tickets = {0}, .keeps_places = true}};
  EXPECT_EQ(held_and_sold_after({change}), std::pair(0, 1));
  EXPECT_EQ(held_and_sold_after({payment_captured{change.order},
                                 tickets_changed{.order = change.order, .old_order = old.order},
                                 order_ticketed{change.order}}),
            std::pair(0, 1));
}

TEST_F(departure_board, follows_changes_across_the_orders_of_a_booking) {
  auto sold = std::vector<std::int32_t>{};
  for (auto const& each : test::changed_booking::history()) {
    d.history.push_back(each);
    fold();
    sold.push_back(find_departure_record(db, test::changed_booking::train()).value().sold);
  }
  EXPECT_EQ(sold, (std::vector{3, 3, 2, 2, 3, 3, 4, 2}));
}

TEST_F(departure_board, keeps_a_departure_that_has_left_the_engine_and_the_catalog) {
  auto const id = departure_id{kMorning, kToday + 1};
  ASSERT_TRUE(d.ask(hold_of(1, {leg_of(kMorning, 0, 2, id.day)}, 3)));
  ASSERT_TRUE(d.ask(pay_order{{0, 1}, kOwner, {}}));
  ASSERT_TRUE(d.ask(block_seats{id, {{"01", "02A"}}}));
  for (auto day = 0; day < 5; ++day) {
    d.clock.advance(24h);
    d.run_timers();
  }
  ASSERT_FALSE(d.machine.find_order({0, 1}));
  activate([](timetable& t) { t.services[0].calls.clear(); });

  EXPECT_EQ(board({.first_day = id.day}), (lines{"G10 day 1 sold 3", "G2 day 1 sold 0"}));
  auto const past = find_board_departure(db, *schedule, id).value();
  EXPECT_TRUE(past.is_closed);
  EXPECT_EQ(occupancy_of(past).peak_permille(), 500);
  EXPECT_EQ(past.blocks.size(), 1U);
  EXPECT_EQ(formation_sold(*schedule, past), schedule->formations.data());
  EXPECT_EQ(db.query_text("SELECT count(*) FROM board_orders"), "0");
}

TEST_F(departure_board, keeps_the_number_and_stops_of_a_cancelled_departure) {
  ASSERT_TRUE(d.ask(cancel_departure{{kMorning, kToday + 2}, {}}));
  d.run_timers();
  activate([](timetable& t) {
    t.services[0].numbers = {"G11"};
    t.services[0].calls.erase(t.services[0].calls.begin());
  });
  fold();
  auto const shown = find_board_departure(db, *schedule, {kMorning, kToday + 2}).value();
  EXPECT_TRUE(shown.is_cancelled());
  EXPECT_EQ(shown.route.run.numbers.at(0), "G10");
  EXPECT_EQ(shown.route.run.stops.size(), 4U);
}

TEST_F(departure_board, takes_the_date_at_a_station_and_sorts_numbers_by_value) {
  ASSERT_TRUE(d.ask(hold_of(1, {leg_of(kNight, 0, 1, kToday + 1)})));
  ASSERT_TRUE(d.ask(pay_order{{0, 1}, kOwner, {}}));
  EXPECT_EQ(board({.first_day = kToday + 2, .stations = {station_id{2}}}),
            (lines{"G2 day 1 sold 1", "G10 day 2 sold 0"}));
  EXPECT_EQ(board({.first_day = kToday + 1, .sort = board_sort::train}),
            (lines{"G2 day 1 sold 1", "G10 day 1 sold 0"}));
  EXPECT_EQ(board({.first_day = kToday, .last_day = kToday + 1, .train = " ｇ 1"}),
            (lines{"G10 day 0 sold 0", "G10 day 1 sold 0"}));
}

TEST_F(departure_board, sorts_the_number_that_was_asked_for_before_longer_ones) {
  activate([](timetable& t) { t.services[1].numbers = {"Z9", "G1"}; });
  EXPECT_EQ(board({.first_day = kToday + 1, .train = "g1", .sort = board_sort::train}),
            (lines{"Z9/G1 day 1 sold 0", "G10 day 1 sold 0"}));
}

TEST(longest_delay, counts_only_the_arrival_at_the_stop_where_a_departure_ends) {
  auto run = departure_record{.id = {}, .stops = 3, .runs_to = stop_index{2}};
  run.status.delays_s = {0, 4860, 4860};
  run.status.arrival_delays_s = {0, 60, 4860};
  EXPECT_EQ(longest_delay(run), 81min);
  run.runs_to = stop_index{1};
  EXPECT_EQ(longest_delay(run), 1min);
}

TEST_F(departure_board, a_delayed_train_is_next_until_its_new_time) {
  auto const id = departure_id{kMorning, kToday + 1};
  auto const first = stop_ref{station_id{0}, stop_index{0}};
  ASSERT_TRUE(d.ask(delay_departure{.departure = id, .delays = {{first, 20min}}}));
  fold();
  auto const scheduled = schedule->departs_at(schedule->services[0], id.day, {});
  EXPECT_EQ(next_departures(db, *schedule, scheduled + 19min, 1).at(0).departure.id, id);
  auto const later = next_departures(db, *schedule, scheduled + 21min, 5);
  ASSERT_EQ(later.size(), 5U);
  EXPECT_EQ(later[0].departure.id, (departure_id{kNight, id.day}));
}

}  // namespace
}  // namespace chepiao::departure_fold_tests
