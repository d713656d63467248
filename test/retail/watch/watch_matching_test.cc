#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "retail/watch/refusals.h"
#include "sales/command/refusals.h"
#include "test/retail/watch/watched_sale.h"

namespace chepiao::test::watch_matching_tests {
namespace {

class watch_matching : public watched_sale {
 protected:
  // As after a new import or a change of settings.
  template <typename Change>
  void restart(Change change) {
    close();
    change();
    open();
  }
  // "service day" of the ticket that the job orders.
  std::string ordered_by(watch_wish what) {
    add(++account_, std::move(what));
    if (!works_until([&] { return is_ordered(account_); })) {
      return "nothing";
    }
    auto const departure = order_of(account_).tickets.at(0).departure;
    return world.schedule.find(departure.service)->key + " +" +
           std::to_string(departure.day - kToday);
  }
  // "code field"
  std::string refusal_of(watch_wish what) {
    auto const added = watch->add(account_id{50}, watch_id{50}, std::move(what));
    return added ? "accepted"
                 : std::string{row_of(added.error().code).wire_code} + ' ' + added.error().field;
  }
  void expect_stopped(refusal_id why) {
    ASSERT_TRUE(works_until([&] { return job(1).state != watch_state::watching; }));
    EXPECT_EQ(job(1).state, watch_state::stopped);
    EXPECT_EQ(job(1).news.back().why, row_of(why).wire_code);
    EXPECT_EQ(failures, std::vector{why});
  }
  void sell_out() {
    buy(9, 0, 2);
    buy(8, 1, 5);
  }

 private:
  std::uint64_t account_ = 0;
};

TEST_F(watch_matching, finds_trains_as_they_are_typed) {
  restart([&] { world.schedule.services[1].numbers = {"G2", "D8"}; });
  for (auto const* const typed : {"g2", "Ｇ２", "d8", "D*"}) {
    auto wanted = wish();
    wanted.services = {typed};
    EXPECT_EQ(ordered_by(wanted), "G2 +1") << typed;
  }
}

TEST_F(watch_matching, never_orders_a_train_excluded_in_lower_case) {
  auto wanted = wish();
  wanted.not_services = {"g1"};
  EXPECT_EQ(ordered_by(wanted), "G2 +1");
}

TEST_F(watch_matching, takes_the_morning_after_for_a_window_across_midnight) {
  auto wanted = wish();
  wanted.days = {kToday};
  wanted.leaves_from_minute = 22 * 60;
  wanted.leaves_until_minute = 8 * 60;
  EXPECT_EQ(ordered_by(wanted), "G1 +1");
  wanted.days = {kToday + 1};
  wanted.leaves_from_minute = 9 * 60;
  EXPECT_EQ(ordered_by(wanted), "G2 +1") << "not G1 of that morning";
}

TEST_F(watch_matching, names_the_criterion_that_no_train_meets) {
  auto wanted = wish();
  wanted.classes = {"first"};
  wanted.services = {"G2"};
  EXPECT_EQ(refusal_of(wanted), "not_served classes");
  wanted.minutes_max = 5;
  EXPECT_EQ(refusal_of(wanted), "not_served duration_max_minutes");
  wanted.leaves_until_minute = 9 * 60;
  EXPECT_EQ(refusal_of(wanted), "not_served leaves_from");
  wanted.not_services = {"G*"};
  EXPECT_EQ(refusal_of(wanted), "not_served not_services");
  wanted.services = {"G7"};
  EXPECT_EQ(refusal_of(wanted), "not_served services");
  wanted.days = {kToday + -1};
  EXPECT_EQ(refusal_of(wanted), "not_served dates");
  wanted.ways = {{.from = "Cton", .to = "Aton"}};
  EXPECT_EQ(refusal_of(wanted), "not_served ways");
}

TEST_F(watch_matching, stores_the_numbers_that_match_no_train) {
  auto wanted = wish();
  wanted.services = {"G77", "g2"};
  wanted.not_services = {"G88", "the early one"};
  add(1, wanted);
  EXPECT_EQ(job(1).wish.unmatched_services, (std::vector<std::string>{"G77", "the early one"}));
}

TEST_F(watch_matching, refuses_a_party_that_no_train_takes) {
  auto wanted = wish();
  wanted.passengers = {somebody(1), somebody(1)};
  EXPECT_EQ(refusal_of(wanted), "duplicate_passenger passengers[1].document_number");
  wanted.passengers.pop_back();
  wanted.passengers[0].type = passenger_type::child;
  EXPECT_EQ(refusal_of(wanted), "child_alone passengers[0].type");
  wanted.only_tell = true;
  EXPECT_EQ(refusal_of(wanted), "accepted");
}

TEST_F(watch_matching, stops_a_stored_job_whose_party_is_no_longer_allowed) {
  restart([&] { world.limits.children = sale_limits::child_rule::alone; });
  sell_out();
  auto wanted = wish();
  wanted.passengers[0].type = passenger_type::child;
  add(1, wanted);
  has_post = false;
  restart([&] { world.limits.children = sale_limits::child_rule::accompanied; });
  works();
  EXPECT_EQ(job(1).state, watch_state::watching) << "until its owner can be notified";
  has_post = true;
  time.advance(seconds{2});
  expect_stopped(refusal_code::child_alone);
}

TEST_F(watch_matching, stops_a_stored_job_whose_station_is_gone) {
  auto stored = watch_job{.id = watch_id{1}, .account = account_id{1}, .wish = wish()};
  stored.wish.ways[0].to = "Nowhere";
  records->add(stored);
  restart([] {});
  expect_stopped(refusal_code::watched_station_unknown);
}

TEST_F(watch_matching, stops_a_stored_job_whose_train_is_gone) {
  auto wanted = wish();
  wanted.services = {"G2"};
  add(1, wanted);
  restart([&] { world.schedule.services[1].numbers = {"G4"}; });
  expect_stopped(refusal_code::watched_trains_removed);
}

TEST_F(watch_matching, ends_a_job_as_over_when_its_trains_left_during_a_restart) {
  add(1, wish());
  restart([&] { time.set(world.schedule.day_start(kToday + 1) + std::chrono::hours{12}); });
  works();
  EXPECT_EQ(job(1).state, watch_state::over);
  ASSERT_EQ(failures.size(), 1U);
  EXPECT_EQ(failures[0], refusal_code::watched_trains_left);
}

TEST_F(watch_matching, goes_on_until_a_student_gets_a_trip_back) {
  restart([&] {
    world.limits.student_trips_per_year = 1;
    world.limits.student_trip_days = 0;
  });
  auto student = somebody(1);
  student.type = passenger_type::student;
  ASSERT_TRUE(ask(99, hold_seats{.order = {7, 7},
                                 .account = account_id{9},
                                 .legs = {{.departure = {service_id{1}, kToday},
                                           .from = stop_index{0},
                                           .to = stop_index{2},
                                           .place_class = world.class_called("second"),
                                           .seats = {}}},
                                 .passengers = {student}}));
  auto wanted = wish();
  wanted.passengers = {student};
  add(1, wanted);
  ASSERT_TRUE(works_until([&] { return job(1).news.back().why == "student_trips_used_up"; }));
  works();
  EXPECT_EQ(job(1).state, watch_state::watching);
  give_back({7, 7}, 9);
  time.advance(seconds{31});
  EXPECT_TRUE(works_until([&] { return is_ordered(1); }));
}

}  // namespace
}  // namespace chepiao::test::watch_matching_tests
