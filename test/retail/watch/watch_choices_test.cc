#include <array>
#include <future>
#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "retail/watch/trip_search.h"
#include "retail/watch/wish_bytes.h"
#include "sales/quota/quota_policies.h"
#include "test/retail/watch/watched_sale.h"

// What else will do where the wished train has no seat all the way.

namespace chepiao::test {
namespace {

constexpr auto kForLongWays = R"(
channels = ["web"]

[[plan]]
name = "long ways"
version = 1
number = "G1"
[[plan.protect]]
min_segments = 2
seats = )";

constexpr auto kSeatsOfG2 = std::to_array<char const*>({"01A", "01B", "01C", "01D", "01F"});

watch_wish only_on_g1(std::uint64_t person) {
  return {.days = {kToday + 1},
          .ways = {{.from = "Aton", .to = "Cton"}},
          .classes = {"second"},
          .services = {"G1"},
          .not_services = {},
          .passengers = {{passenger_id{person}, document_hash{person}, passenger_type::adult}}};
}

class watch_choices : public watched_sale {
 protected:
  // Each of G1's two seats is free on one half of the way.
  void halve_the_seats() {
    buy_seat(8, 0, 0, 1, "01A");
    buy_seat(9, 0, 1, 2, "01B");
  }
  void keep_g1_for_long_ways(int seats = 2) {
    close();
    quotas = std::make_shared<quota_policies const>(
        quota_book::parse(kForLongWays + std::to_string(seats), "quotas.toml"), world.schedule);
    open();
  }
  // G1 goes on from Bton with nobody else, G2 comes there full.
  void leave_only_a_change() {
    buy_seat(7, 0, 1, 2, "01A");
    buy_seat(8, 0, 1, 2, "01B");
    for (auto const* label : kSeatsOfG2) {
      buy_seat(++others_, 1, 0, 1, label);
    }
  }
  live_timetable live() const { return {world.schedule, world.limits, sales->seats()}; }
  watch_wish with_change(std::uint64_t person) {
    auto out = wish(person);
    out.changes = true;
    out.trips = trips_of(planner{world.schedule}, live(), out, time.now());
    return out;
  }
  // A second job of account 1, and others.
  void add_to_group(std::uint64_t job, std::uint64_t account, watch_wish what) {
    what.group = "spring";
    time.advance(milliseconds{1});
    EXPECT_TRUE(watch->add(account_id{account}, watch_id{job}, std::move(what)));
  }
  watch_job found(std::uint64_t job) const { return records->find(watch_id{job}).value(); }

  std::uint64_t others_ = 10;  // accounts that bought seats
};

TEST_F(watch_choices, seats_are_changed_on_the_way_only_where_they_may) {
  halve_the_seats();
  auto patient = only_on_g1(1);
  add(1, patient);
  works();
  EXPECT_FALSE(is_ordered(1));

  patient.relay = true;
  patient.passengers = {somebody(2)};
  patient.price_max = minor_units{1'999};  // each half costs 1,000
  add(2, patient);
  works();
  EXPECT_FALSE(is_ordered(2)) << "both parts are paid";

  patient.passengers = {somebody(3)};
  patient.price_max = minor_units{2'000};
  add(3, patient);
  ASSERT_TRUE(works_until([&] { return is_ordered(3); }));
  auto const order = order_of(3);
  ASSERT_EQ(order.tickets.size(), 2U);
  EXPECT_NE(order.tickets[0].label, order.tickets[1].label);
}

TEST_F(watch_choices, seats_are_not_changed_where_one_is_free_all_the_way) {
  auto easy = only_on_g1(1);
  easy.relay = true;
  add(1, easy);
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  EXPECT_EQ(order_of(1).tickets.size(), 1U);
}

TEST_F(watch_choices, two_who_travel_together_change_seats_together) {
  halve_the_seats();
  auto pair = only_on_g1(1);
  pair.relay = true;
  pair.passengers = {somebody(1), somebody(2)};
  add(1, pair);
  works();
  EXPECT_FALSE(is_ordered(1)) << "there is one seat on each half";
  pair.fewest = 1;
  pair.passengers = {somebody(3), somebody(4)};
  add(2, pair);
  ASSERT_TRUE(works_until([&] { return job(2).order.has_value(); }));
  EXPECT_EQ(order_of(2).tickets.size(), 2U);
}

TEST_F(watch_choices, a_longer_ticket_is_bought_where_a_quota_keeps_the_short_one) {
  keep_g1_for_long_ways();
  auto short_way = only_on_g1(1);
  short_way.ways = {{.from = "Aton", .to = "Bton"}};
  add(1, short_way);
  works();
  EXPECT_FALSE(is_ordered(1));

  short_way.longer = true;
  short_way.passengers = {somebody(2)};
  short_way.price_max = minor_units{1'999};
  add(2, short_way);
  works();
  EXPECT_FALSE(is_ordered(2)) << "the longer way costs 2,000";

  short_way.passengers = {somebody(3)};
  short_way.price_max = minor_units{2'000};
  add(3, short_way);
  ASSERT_TRUE(works_until([&] { return is_ordered(3); }));
  EXPECT_EQ(order_of(3).tickets.at(0).to, stop_index{2});
}

TEST_F(watch_choices, a_job_that_loses_the_last_seat_outside_a_quota_takes_the_next_at_once) {
  keep_g1_for_long_ways(1);
  auto short_way = only_on_g1(1);
  short_way.ways = {{.from = "Aton", .to = "Bton"}};
  add(1, short_way);
  short_way.passengers = {somebody(2)};
  add(2, short_way);
  auto go_on = std::promise<void>{};  // both ask before the engine decides
  sales->find_order({1, 1}, [until = go_on.get_future()](auto const&) { until.wait(); });
  watch->work();
  go_on.set_value();
  ASSERT_TRUE(works_until([&] { return job(2).news.back().why == "not_admitted"; }));

  give_back(job(1).order.value(), 1);
  EXPECT_TRUE(works_until([&] { return is_ordered(2); }));
}

TEST_F(watch_choices, what_goes_as_wished_is_liked_better_than_a_longer_ticket) {
  keep_g1_for_long_ways();
  auto either = wish(1);
  either.ways = {{.from = "Aton", .to = "Bton"}};
  either.longer = true;
  add(1, either);
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  auto const order = order_of(1);
  EXPECT_EQ(order.tickets.at(0).departure.service, service_id{1}) << "leaves later";
  EXPECT_EQ(order.tickets.at(0).to, stop_index{1});
}

TEST_F(watch_choices, trains_are_changed_only_where_they_may) {
  leave_only_a_change();
  add(1, wish(1));
  works();
  EXPECT_FALSE(is_ordered(1));

  auto cheap = with_change(2);
  ASSERT_EQ(cheap.trips.size(), 1U);
  cheap.price_max = minor_units{1'999};
  add(2, cheap);
  works();
  EXPECT_FALSE(is_ordered(2)) << "both trains are paid";

  add(3, with_change(3));
  ASSERT_TRUE(works_until([&] { return is_ordered(3); }));
  auto const order = order_of(3);
  ASSERT_EQ(order.tickets.size(), 2U);
  EXPECT_EQ(order.tickets[0].departure.service, service_id{0});
  EXPECT_EQ(order.tickets[1].departure.service, service_id{1});
}

TEST_F(watch_choices, a_change_is_ordered_when_the_second_train_has_a_seat_again) {
  leave_only_a_change();
  auto last = order_id{};
  for (auto const* label : kSeatsOfG2) {
    last = buy_seat(++others_, 1, 1, 2, label);
  }
  add(1, with_change(1));
  works();
  EXPECT_FALSE(is_ordered(1));
  give_back(last, others_);
  EXPECT_TRUE(works_until([&] { return is_ordered(1); }));
}

TEST_F(watch_choices, a_connection_that_a_delay_breaks_gives_way_to_the_next_train) {
  close();
  auto const later = world.add({.number = "G3",
                                .stops = {"Bton", "Cton"},
                                .classes = {{.code = "second", .seats = 5}},
                                .departs_s = 13 * 3600});
  world.schedule.build_index();
  open();
  leave_only_a_change();
  auto planned_before = with_change(1);
  planned_before.only_tell = true;
  add(1, planned_before);
  auto delayed = std::promise<bool>{};
  sales->submit_operation(delay_departure{.departure = {service_id{0}, kToday + 1},
                                          .delays = {{stop_ref{}, std::chrono::hours{3}}}},
                          [&](auto const& done) { delayed.set_value(done.has_value()); });
  ASSERT_TRUE(delayed.get_future().get());
  ASSERT_TRUE(works_until([&] { return !letters.empty(); }));
  EXPECT_EQ(letters.front().then.value().departure.service, later);
  EXPECT_EQ(with_change(2).trips.at(0).then.departure.service, later);
}

TEST_F(watch_choices, a_change_follows_its_train_to_another_service) {
  auto const trip = with_change(1).trips.at(0);
  auto& services = world.schedule.services;
  auto successor = services[std::to_underlying(trip.then.departure.service)];
  services[std::to_underlying(successor.id)].calls.clear();
  successor.id = service_id{2};
  successor.key = "new";
  services.push_back(successor);
  world.schedule.build_index();
  auto const stored = wish_of_bytes(bytes_of(watch_wish{.days = {},
                                                        .ways = {},
                                                        .classes = {},
                                                        .services = {},
                                                        .not_services = {},
                                                        .passengers = {},
                                                        .trips = {trip}}));
  auto const way = way_of(world.schedule, stored.trips.at(0).then);
  ASSERT_TRUE(way);
  EXPECT_EQ(way->departure, (departure_id{successor.id, trip.then.departure.day}));
}

TEST_F(watch_choices, a_train_all_the_way_is_liked_better_than_a_change) {
  add(1, with_change(1));
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  EXPECT_EQ(order_of(1).tickets.size(), 1U);
}

TEST_F(watch_choices, trips_keep_to_the_wish) {
  auto const trips = [&](watch_wish const& asked) {
    return trips_of(planner{world.schedule}, live(), asked, time.now()).size();
  };
  auto asked = wish();
  EXPECT_EQ(trips(asked), 1U);
  asked.not_services = {"G2"};
  EXPECT_EQ(trips(asked), 0U);
  asked.not_services = {};
  asked.minutes_max = 120;  // it takes three hours
  EXPECT_EQ(trips(asked), 0U);
  asked.minutes_max = 0;
  asked.leaves_from_minute = 9 * 60;
  EXPECT_EQ(trips(asked), 0U);
  asked.leaves_from_minute = 0;
  asked.classes = {"first"};  // G2 has none
  EXPECT_EQ(trips(asked), 0U);
}

TEST_F(watch_choices, one_order_is_enough_for_a_group) {
  world.limits.unpaid_orders_per_account_max = 100;
  close();
  open();
  add_to_group(1, 1, wish(1));
  add_to_group(2, 1, wish(2));
  add_to_group(3, 2, wish(3));  // of somebody else who calls it the same
  ASSERT_TRUE(works_until([&] { return watch->watching() == 0; }));
  works();
  EXPECT_EQ(found(1).state, watch_state::ordered);
  EXPECT_EQ(found(2).state, watch_state::stopped);
  EXPECT_EQ(found(2).news.back().what, watch_news::step::superseded);
  EXPECT_EQ(found(3).state, watch_state::ordered);
  EXPECT_EQ(sales->figures().orders_in_memory, 2U);
}

TEST_F(watch_choices, the_next_of_a_group_asks_when_the_first_was_refused) {
  world.limits.documents = sale_limits::document_rule::one_journey_at_a_time;
  world.limits.unpaid_orders_per_account_max = 100;
  close();
  open();
  buy(1, 0, 1);  // passenger 100 travels on G1 already
  auto again = only_on_g1(100);
  add_to_group(1, 1, again);
  again.passengers = {somebody(2)};
  add_to_group(2, 1, again);
  ASSERT_TRUE(works_until([&] { return watch->watching() == 0; }));
  EXPECT_EQ(found(1).news.back().what, watch_news::step::superseded);
  EXPECT_EQ(found(2).state, watch_state::ordered);
}

TEST_F(watch_choices, the_next_of_a_group_goes_on_when_the_first_only_tried) {
  auto careful = wish(1);
  careful.dry = true;
  add_to_group(1, 1, careful);
  add_to_group(2, 1, wish(2));
  ASSERT_TRUE(works_until([&] { return watch->watching() == 0; }));
  EXPECT_EQ(found(1).news.back().what, watch_news::step::tried);
  EXPECT_EQ(found(2).state, watch_state::ordered);
}

TEST_F(watch_choices, seats_are_told_of_once_that_can_be_written_down) {
  auto curious = wish(1);
  curious.only_tell = true;
  has_post = false;
  add(1, curious);
  works();
  EXPECT_EQ(job(1).state, watch_state::watching);
  has_post = true;
  time.advance(seconds{60});
  works();
  EXPECT_EQ(job(1).state, watch_state::told);
  EXPECT_EQ(letters.size(), 1U);
}

TEST_F(watch_choices, a_group_that_was_told_of_seats_is_told_once) {
  auto curious = wish(1);
  curious.only_tell = true;
  add_to_group(1, 1, curious);
  add_to_group(2, 1, curious);
  works();
  EXPECT_EQ(found(1).state, watch_state::told);
  EXPECT_EQ(found(2).state, watch_state::stopped);
}

}  // namespace
}  // namespace chepiao::test
