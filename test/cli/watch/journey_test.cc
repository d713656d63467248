#include "cli/watch/journey_watch.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "sales/command/refusals.h"
#include "test/cli/watch/wire_host.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao::upstream {
namespace {

using channels::event;

// Somebody who wants to go from 北京 to 深圳, and the program that looks for them.
class watched_journey : public testing::Test {
 protected:
  watched_journey() {
    time.set(instant{std::chrono::sys_days{std::chrono::year{2026} / 11 / 20}});
    account.name = "me";
    wish.name = "home";
    wish.days = {*parse_service_day("2026-11-30")};
    wish.ways = {{"北京", "深圳"}};
    wish.people = {{"张三", ""}};
    wish.classes = {"二等座"};
    start();
  }

  // As after a crash: what was written down is all that is left.
  void start() {
    job.reset();
    signed_in.reset();
    records = std::make_unique<assistant_records>(folder.path(), files, chance);
    line =
        std::make_unique<host_line>(host, time, chance, std::vector<std::string>{"https://host"});
    signed_in = std::make_unique<signed_account>(signed_account::parts{
        .settings = account,
        .line = *line,
        .calls = host,
        .records = *records,
        .time = time,
        .waiting = waiting,
        .tell = [this](channels::notice const& n) { told.push_back(n.what); }});
    job = std::make_unique<journey_watch>(
        job_means{.wish = wish,
                  .interval = seconds{5},
                  .seats_rest = seats_rest,
                  .line = *line,
                  .accounts = {signed_in.get()},
                  .records = *records,
                  .resting = resting,
                  .time = time,
                  .chance = chance,
                  .waiting = waiting,
                  .tell = [this](channels::notice const& n) { told.push_back(n.what); }});
  }
  // The same job on another machine, with records of its own.
  std::unique_ptr<journey_watch> watch_elsewhere(std::vector<signed_account*> accounts) {
    return std::make_unique<journey_watch>(job_means{.wish = wish,
                                                     .interval = seconds{5},
                                                     .seats_rest = seats_rest,
                                                     .line = *line,
                                                     .accounts = std::move(accounts),
                                                     .records = others,
                                                     .resting = resting_elsewhere,
                                                     .time = time,
                                                     .chance = chance,
                                                     .waiting = waiting,
                                                     .tell = [](channels::notice const&) {}});
  }
  // There is a seat, and the host sends a code to their phone.
  void sign_in_by_password() {
    account.how = account_settings::sign_in::password;
    account.username = "somebody";
    account.password = "a-password";
    account.document_end = "0011";
    host.needs_message = true;
    host.seats = 1;
    start();
  }
  // So many rounds, five seconds apart; whether it goes on.
  bool looks(int rounds = 1) {
    for (auto i = 0; i < rounds; ++i) {
      signed_in->keep_once();
      if (!job->look()) {
        return false;
      }
      waiting.wait(seconds{5});
    }
    return true;
  }
  bool has_logged(std::string_view text) const {
    return std::ranges::any_of(records->log("home", 0, 100),
                               [&](log_line const& l) { return l.text.contains(text); });
  }
  bool has_told(event what) const { return std::ranges::find(told, what) != told.end(); }
  job_record so_far() const { return records->job("home"); }

  test::temporary_folder folder;
  test::manual_clock time;
  test::seeded_rng chance{1};
  test::quick_patience waiting{time};
  test::wire_host host{time};
  system_io files;
  account_settings account;
  wanted_journey wish;
  std::vector<event> told;
  seconds seats_rest{30};
  rests resting;
  std::unique_ptr<assistant_records> records;
  std::unique_ptr<host_line> line;
  std::unique_ptr<signed_account> signed_in;
  std::unique_ptr<journey_watch> job;
  test::temporary_folder elsewhere;
  assistant_records others{elsewhere.path(), files, chance};
  rests resting_elsewhere;
};

TEST_F(watched_journey, is_ordered_as_soon_as_there_is_a_seat) {
  EXPECT_TRUE(looks(3));
  EXPECT_TRUE(host.orders.empty());
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_EQ(so_far().state, job_state::ordered);
  EXPECT_EQ(so_far().order, "E1");
  EXPECT_EQ(told, (std::vector{event::sign_in_needed, event::ordered}));
  EXPECT_FALSE(looks(3));
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, is_ordered_at_once_after_a_reload_in_the_middle_of_the_forms) {
  host.seats = 1;
  waiting.meanwhile = [this] { waiting.is_over = host.asked["/otn/confirmPassenger/initDc"] > 0; };
  EXPECT_TRUE(looks());
  waiting.meanwhile = {};
  waiting.is_over = false;
  start();
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, logs_a_refusal_without_html) {
  host.seats = 1;
  host.refusal = "请到<a href='x'>车站</a>&nbsp;办理，1 < 2";
  EXPECT_TRUE(looks());
  EXPECT_TRUE(has_logged("请到车站 办理，1 < 2"));
}

TEST_F(watched_journey, retries_soon_behind_an_unpaid_order_that_is_not_listed) {
  host.seats = 1;
  host.refusal = "您还有未处理的订单";
  EXPECT_TRUE(looks(10));
  EXPECT_EQ(std::ranges::count(told, event::trouble), 1);
  host.refusal.clear();
  EXPECT_FALSE(looks(4));
}

TEST_F(watched_journey, is_only_offered_a_better_ticket_by_a_server_without_changes) {
  wish.upgrade = "change";
  wish.trains = {"G1", "G3"};
  host.orders.push_back({.number = "E9", .day = "2026-11-30", .is_paid = true, .trains = {"G3"}});
  host.seats = 1;
  EXPECT_FALSE(looks());
  auto const end = time.now() + seconds{120};
  waiting.meanwhile = [&] { waiting.is_over = time.now() > end; };
  job->run();
  EXPECT_EQ(std::ranges::count(told, event::seats_seen), 1);
  EXPECT_EQ(host.asked["/otn/queryOrder/changeTickets"], 0);
}

TEST_F(watched_journey, stays_signed_in_over_a_restart) {
  EXPECT_TRUE(looks());
  start();
  EXPECT_TRUE(looks());
  EXPECT_EQ(host.asked["/passport/web/create-qr64"], 1);
}

TEST_F(watched_journey, is_only_told_of_when_that_is_wanted) {
  wish.only_tell = true;
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_EQ(so_far().state, job_state::told);
  EXPECT_TRUE(host.orders.empty());
  EXPECT_TRUE(has_told(event::seats_seen));
}

TEST_F(watched_journey, is_tried_without_an_order) {
  wish.is_dry = true;
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.asked["/otn/confirmPassenger/getQueueCount"], 1);
  EXPECT_TRUE(host.orders.empty());
}

TEST_F(watched_journey, leaves_phantoms_alone_for_as_long_as_is_set_also_over_a_reload) {
  seats_rest = seconds{300};
  host.shown = 5;
  start();
  EXPECT_TRUE(looks());
  start();
  EXPECT_TRUE(looks(50));  // 250 seconds
  EXPECT_EQ(host.asked["/otn/confirmPassenger/confirmSingleForQueue"], 1);
  EXPECT_TRUE(looks(20));
  EXPECT_EQ(host.asked["/otn/confirmPassenger/confirmSingleForQueue"], 2);
}

TEST_F(watched_journey, is_for_the_seats_that_people_like) {
  wish.places = {"window"};
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.places, "1A 000");
}

TEST_F(watched_journey, of_students_takes_seats_that_are_kept_for_them) {
  host.for_students = 1;
  EXPECT_TRUE(looks(4));
  wish.people.front().ticket = "3";
  EXPECT_FALSE(looks(2));
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, of_students_takes_other_seats_as_well) {
  wish.people.front().ticket = "3";
  EXPECT_TRUE(looks());
  host.seats = 1;
  EXPECT_FALSE(looks(2));
}

TEST_F(watched_journey, is_not_asked_for_again_and_again_where_seats_are_phantoms) {
  host.shown = 5;
  EXPECT_TRUE(looks(24));  // two minutes
  auto const tries = host.asked["/otn/confirmPassenger/confirmSingleForQueue"];
  EXPECT_GE(tries, 1);
  EXPECT_LE(tries, 3);
  EXPECT_TRUE(has_logged("余票不足"));
  host.seats = 1;
  EXPECT_FALSE(looks(200));
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, is_found_by_station_names_and_train_numbers_as_typed) {
  wish.ways = {{"北京站", "Shenzhen"}};
  wish.trains = {"ｇ*"};
  wish.not_trains = {"g1"};
  host.seats = 1;
  EXPECT_TRUE(looks(2));
  EXPECT_TRUE(host.orders.empty());
  wish.not_trains = {};
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, takes_no_other_station_of_the_city_for_its_main_station) {
  wish.ways = {{"北京站", "深圳"}};
  host.station = "清河";
  host.seats = 1;
  EXPECT_TRUE(looks(2));
  EXPECT_TRUE(has_logged("[ways]"));
  wish.ways = {{"BJP", "深圳"}};
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, reports_an_exclusion_that_is_no_train_number) {
  wish.not_trains = {"G77", "the early one"};
  host.seats = 1;
  start();
  EXPECT_FALSE(looks());
  EXPECT_TRUE(has_logged("'the early one' is not a train number"));
}

TEST_F(watched_journey, goes_on_while_a_student_has_no_trips_left) {
  host.seats = 1;
  host.refusal = "本学年学生优惠次数已用完";
  EXPECT_TRUE(looks(2));
  EXPECT_TRUE(has_logged(host.refusal));
  host.refusal.clear();
  EXPECT_FALSE(looks(20));
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, stops_at_an_unknown_station_before_anybody_signs_in) {
  wish.ways = {{"北京", "shenzen"}};
  EXPECT_FALSE(job->look());
  EXPECT_EQ(so_far().state, job_state::stopped);
  EXPECT_TRUE(has_logged("There is no station 'shenzen'; did you mean 深圳?"));
  EXPECT_EQ(told, std::vector{event::over});
}

TEST_F(watched_journey, takes_the_morning_after_for_a_window_across_midnight) {
  wish.leaves_from = 22 * 60;
  wish.leaves_until = 2 * 60;
  host.leaves = "00:30";
  host.seats = 5;
  time.set(instant{std::chrono::sys_days{std::chrono::year{2026} / 11 / 30}});
  EXPECT_FALSE(looks());
  ASSERT_EQ(host.orders.size(), 1);
  EXPECT_EQ(host.orders.front().day, "2026-12-01");

  host.orders.front().is_paid = true;
  EXPECT_FALSE(watch_elsewhere({signed_in.get()})->look());
  EXPECT_EQ(host.orders.size(), 1) << "another machine knows that ticket";
}

TEST_F(watched_journey, reports_once_what_no_train_meets_and_goes_on) {
  auto const reports = [this](std::string_view text) {
    start();
    auto const before = records->log("home", 0, 100).size();
    auto const goes_on = looks(3);
    auto const lines = records->log("home", 0, 100);
    return goes_on && lines.size() == before + 1 && lines.back().text.contains(text);
  };
  wish.trains = {"G1", "G77"};
  EXPECT_TRUE(reports("matches G77;"));
  wish.tenths_max = 10;
  EXPECT_TRUE(reports("[price_max]"));
  wish.classes = {"二等卧"};
  EXPECT_TRUE(reports("[classes]"));
  wish.leaves_from = 10 * 60;
  EXPECT_TRUE(reports("[leaves_from]"));
  wish.trains = {"G77"};
  EXPECT_TRUE(reports("[trains]"));
  EXPECT_TRUE(has_told(event::trouble));
}

TEST_F(watched_journey, stops_at_a_refusal_that_no_train_can_cure) {
  host.seats = 5;
  host.refusal = "同一证件在订单中重复";
  EXPECT_FALSE(looks());
  EXPECT_EQ(so_far().state, job_state::stopped);
  EXPECT_TRUE(has_logged("[duplicate_passenger]"));
  EXPECT_TRUE(has_told(event::over));
}

TEST_F(watched_journey, tries_each_day_once_where_a_refusal_depends_on_the_day) {
  wish.days.push_back(*parse_service_day("2026-12-01"));
  host.seats = 5;
  host.refusal = "乘车当日年龄不符合该票种";
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.asked["/otn/confirmPassenger/confirmSingleForQueue"], 2);
  EXPECT_TRUE(has_logged("[age_does_not_fit]"));
}

TEST_F(watched_journey, stops_for_a_person_who_is_not_listed_unless_just_added) {
  wish.people = {{"李四", ""}};
  EXPECT_FALSE(looks());
  EXPECT_TRUE(has_logged("[unknown_passenger]"));
  EXPECT_FALSE(has_logged("李四"));
  host.passengers = R"([{"passenger_name":"李四","passenger_type":"1"}])";
  records->restart("home");
  EXPECT_TRUE(looks());
}

TEST_F(watched_journey, does_not_take_the_ticket_of_a_namesake_for_its_own) {
  host.passengers = R"([{"passenger_name":"张三","passenger_id_no":"E1*****01"},)"
                    R"({"passenger_name":"张三","passenger_id_no":"E1*****02"}])";
  wish.people = {{"张三", "1", "02"}};
  host.orders.push_back(
      {.number = "E9", .day = "2026-11-30", .is_paid = true, .document = "E1*****01"});
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_EQ(so_far().order, "E1");
}

struct misbehaviour {
  char const* name;
  void (*of)(test::wire_host&);
  char const* reason;
};

class journey_at_a_bad_host : public watched_journey,
                              public testing::WithParamInterface<misbehaviour> {};

// Whatever the host does: it is asked ever less, the log tells why, and when it is well the order
// is made.
TEST_P(journey_at_a_bad_host, is_patient_and_gets_there) {
  EXPECT_TRUE(looks());
  host.seats = 1;
  auto const searches = host.searched_at.size();
  auto const began = time.now();
  constexpr auto kTimes = 8;
  for (auto i = 0; i < kTimes; ++i) {
    GetParam().of(host);
  }
  EXPECT_FALSE(looks(500));
  EXPECT_EQ(host.orders.size(), 1);
  EXPECT_TRUE(has_logged(GetParam().reason));
  EXPECT_GT(time.now() - began,
            std::chrono::minutes{4});  // eight answers of that kind took so long
  for (auto i = searches + 1; i < host.searched_at.size(); ++i) {
    EXPECT_GE(host.searched_at[i] - host.searched_at[i - 1], host_line::kBetweenSearches);
  }
}

INSTANTIATE_TEST_SUITE_P(
    that,
    journey_at_a_bad_host,
    testing::Values(misbehaviour{"is_silent", [](auto& h) { h.is_silent(); }, "unreachable"},
                    misbehaviour{"sends_away", [](auto& h) { h.answers(302); }, "sent_away"},
                    misbehaviour{"forbids", [](auto& h) { h.answers(403); }, "forbidden"},
                    misbehaviour{"is_broken", [](auto& h) { h.answers(500); }, "broken"},
                    misbehaviour{"says_too_often", [](auto& h) { h.answers(429); }, "too_often"},
                    misbehaviour{"talks_rubbish", [](auto& h) { h.answers(200, "<html>"); },
                                 "not_understood"}),
    [](auto const& one) { return std::string{one.param.name}; });

TEST_F(watched_journey, waits_as_long_as_the_host_asks) {
  EXPECT_TRUE(looks());
  host.answers(503, "", {{"retry-after", "1800"}});
  auto const began = time.now();
  host.seats = 1;
  EXPECT_FALSE(looks(500));
  EXPECT_GE(host.searched_at.back() - began, std::chrono::minutes{30});
}

TEST_F(watched_journey, waits_until_the_moment_that_the_host_names) {
  EXPECT_TRUE(looks());
  host.answers(503, "", {{"retry-after", "Fri, 20 Nov 2026 00:30:00 GMT"}});
  host.seats = 1;
  EXPECT_FALSE(looks(500));
  EXPECT_GE(
      host.searched_at.back(),
      instant{std::chrono::sys_days{std::chrono::year{2026} / 11 / 20}} + std::chrono::minutes{30});
}

TEST_F(watched_journey, survives_a_new_name_of_the_query) {
  EXPECT_TRUE(looks());
  host.letter = "Z";
  host.seats = 1;
  EXPECT_FALSE(looks(10));
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, is_ordered_once_though_the_answer_was_lost) {
  host.seats = 5;
  host.loses_answers = true;
  EXPECT_FALSE(looks(100));
  EXPECT_EQ(so_far().state, job_state::ordered);
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, is_ordered_once_though_the_program_died_in_the_middle) {
  host.seats = 5;
  EXPECT_TRUE(records->begin_order("home", "G1 2026-11-30", "me", time.now()));
  host.orders.push_back({.number = "E9", .day = "2026-11-30", .is_paid = true});  // and was paid
  start();
  EXPECT_FALSE(looks());
  EXPECT_EQ(so_far().order, "E9");
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, is_asked_for_again_when_nothing_came_of_it) {
  EXPECT_TRUE(records->begin_order("home", "G1 2026-11-30", "me", time.now()));
  host.seats = 1;
  start();
  EXPECT_TRUE(looks(10));  // the host may still be busy with it
  EXPECT_TRUE(host.orders.empty());
  EXPECT_FALSE(looks(100));
  EXPECT_EQ(host.orders.size(), 1);
}

// The host is still busy with the order, and there are seats on the other day, too.
TEST_F(watched_journey, is_not_asked_for_elsewhere_while_the_host_is_busy_with_it) {
  wish.days.push_back(*parse_service_day("2026-12-01"));
  host.seats = 5;
  host.loses_answers = true;
  host.is_busy = true;
  EXPECT_TRUE(looks(200));
  EXPECT_EQ(host.orders.size(), 1);
  host.is_busy = false;
  EXPECT_FALSE(looks(100));
  EXPECT_EQ(so_far().order, "E1");
  EXPECT_EQ(host.orders.size(), 1);
}

// Another account could order the other day.
TEST_F(watched_journey, is_not_asked_for_by_another_account_while_the_host_is_busy_with_it) {
  wish.days.push_back(*parse_service_day("2026-12-01"));
  auto mums_orders = test::wire_host{time};
  auto mums_line = host_line{mums_orders, time, chance, {"https://host"}};
  auto settings = account_settings{};
  settings.name = "mum";
  auto mum = signed_account{{.settings = settings,
                             .line = mums_line,
                             .calls = mums_orders,
                             .records = others,
                             .time = time,
                             .waiting = waiting,
                             .tell = [](channels::notice const&) {}}};
  auto const both = watch_elsewhere({signed_in.get(), &mum});
  signed_in->keep_once();
  mum.keep_once();
  host.seats = mums_orders.seats = 5;
  host.loses_answers = host.is_busy = true;
  for (auto i = 0; i < 20; ++i) {
    EXPECT_TRUE(both->look());
    waiting.wait(seconds{5});
  }
  EXPECT_EQ(host.orders.size(), 1);
  EXPECT_TRUE(mums_orders.orders.empty());
  host.is_busy = false;
  for (auto i = 0; i < 100 && both->look(); ++i) {
    waiting.wait(seconds{5});
  }
  EXPECT_EQ(others.job("home").order, "E1");
  EXPECT_TRUE(mums_orders.orders.empty());
}

TEST_F(watched_journey, knows_its_order_by_another_station_of_the_city) {
  host.seats = 5;
  host.loses_answers = true;
  host.station = "清河";
  EXPECT_FALSE(looks(10));
  EXPECT_EQ(so_far().order, "E1");
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, looks_again_when_its_owner_wants_that) {
  EXPECT_TRUE(records->stop("home"));
  signed_in->keep_once();
  host.seats = 1;
  auto rounds = 0;
  waiting.meanwhile = [&] {
    ++rounds;
    if (rounds == 20) {
      EXPECT_TRUE(host.orders.empty());
      records->restart("home");
    }
    waiting.is_over = rounds == 100;
  };
  job->run();
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, is_ordered_once_by_two_machines) {
  auto const other = watch_elsewhere({signed_in.get()});
  signed_in->keep_once();
  EXPECT_TRUE(other->look());  // it has read the account's orders, and there were none
  host.seats = 5;
  EXPECT_FALSE(looks());
  EXPECT_FALSE(other->look());
  EXPECT_EQ(host.orders.size(), 1);
  EXPECT_EQ(others.job("home").order, "E1");
}

// The host would sell them another day as well: nothing is unpaid any more.
TEST_F(watched_journey, is_ordered_once_by_two_machines_though_it_is_paid_for_meanwhile) {
  wish.days.push_back(*parse_service_day("2026-12-01"));
  auto const other = watch_elsewhere({signed_in.get()});
  signed_in->keep_once();
  EXPECT_TRUE(other->look());
  host.seats = 5;
  EXPECT_FALSE(looks());
  host.orders.front().is_paid = true;
  waiting.wait(std::chrono::minutes{2});
  EXPECT_FALSE(other->look());
  EXPECT_EQ(host.orders.size(), 1);
  EXPECT_EQ(others.job("home").order, "E1");
}

TEST_F(watched_journey, is_known_to_another_machine_by_any_station_and_any_length) {
  wish.may_be_longer = true;
  host.station = "清河";
  host.kept = 5;
  auto const other = watch_elsewhere({signed_in.get()});
  EXPECT_FALSE(looks(20));
  ASSERT_EQ(host.orders.size(), 1);
  EXPECT_EQ(host.orders.front().to, "香港");
  host.orders.front().is_paid = true;
  host.seats = 5;
  EXPECT_FALSE(other->look());
  EXPECT_EQ(host.orders.size(), 1);
}

// Each machine orders by another account, so the host does not see that it is one wish. Which of
// the orders is the later one must not matter.
class journey_of_two_accounts : public watched_journey,
                                public testing::WithParamInterface<char const*> {};

TEST_P(journey_of_two_accounts, is_ordered_once_though_both_ask_at_the_same_moment) {
  auto mums_orders = test::wire_host{time};
  mums_orders.series = GetParam();
  auto mums_line = host_line{mums_orders, time, chance, {"https://host"}};
  auto settings = account_settings{};
  settings.name = "mum";
  auto mum = signed_account{{.settings = settings,
                             .line = mums_line,
                             .calls = mums_orders,
                             .records = others,
                             .time = time,
                             .waiting = waiting,
                             .tell = [](channels::notice const&) {}}};
  auto const other = watch_elsewhere({&mum, signed_in.get()});
  signed_in->keep_once();
  mum.keep_once();
  host.seats = mums_orders.seats = 1;
  auto is_other_asking = false;
  waiting.meanwhile = [&] {
    if (!is_other_asking && mums_orders.asked["/otn/confirmPassenger/initDc"] > 0) {
      is_other_asking = true;
      EXPECT_FALSE(job->look());
    }
  };
  EXPECT_FALSE(other->look());
  EXPECT_EQ(mums_orders.asked["/otn/confirmPassenger/confirmSingleForQueue"], 1);
  EXPECT_TRUE(mums_orders.orders.empty());
  EXPECT_EQ(host.orders.size(), 1);
  EXPECT_EQ(so_far().order, "E1");
  EXPECT_EQ(others.job("home").order, "E1");
}

INSTANTIATE_TEST_SUITE_P(whose_orders_are, journey_of_two_accounts, testing::Values("A", "F"));

TEST_F(watched_journey, is_over_where_there_is_a_ticket_already) {
  host.orders.push_back({.number = "E9", .day = "2026-11-30", .is_paid = true});
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_EQ(so_far().order, "E9");
  EXPECT_TRUE(has_told(event::over));
  EXPECT_FALSE(has_told(event::ordered));  // there is nothing to pay
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, is_ordered_once_more_when_its_owner_wants_that) {
  host.seats = 1;
  EXPECT_FALSE(looks());
  host.orders.front().is_paid = true;
  EXPECT_TRUE(records->restart("home"));
  start();  // as after any change of the files
  EXPECT_TRUE(looks());
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.orders.size(), 2);
  EXPECT_EQ(so_far().order, "E2");
}

class journey_of_two : public watched_journey {
 protected:
  journey_of_two() {
    host.passengers = R"([{"passenger_name":"张三","passenger_type":"1"},)"
                      R"({"passenger_name":"李四","passenger_type":"1"}])";
    wish.people = {{"张三", ""}, {"李四", ""}};
  }
  // "张三 李四|李四"
  std::string ordered_for() const {
    auto out = std::vector<std::string>{};
    for (auto const& each : host.orders) {
      out.push_back(fmt::format("{}", fmt::join(each.people, " ")));
    }
    return fmt::format("{}", fmt::join(out, "|"));
  }
};

TEST_F(journey_of_two, is_ordered_for_the_second_when_the_first_has_a_ticket) {
  host.orders.push_back({.number = "E9", .day = "2026-11-30", .is_paid = true});
  EXPECT_TRUE(looks());
  EXPECT_TRUE(has_logged("passenger 2 still has no ticket"));
  EXPECT_FALSE(has_logged("李四"));
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_EQ(ordered_for(), "张三|李四");
  EXPECT_EQ(so_far().order, "E9 + E1");
}

TEST_F(journey_of_two, buys_the_second_no_second_ticket) {
  host.orders.push_back({.number = "E9", .day = "2026-11-30", .is_paid = true, .people = {"李四"}});
  host.seats = 5;
  EXPECT_FALSE(looks());
  EXPECT_EQ(ordered_for(), "李四|张三");
}

TEST_F(journey_of_two, goes_on_after_a_partial_order_a_pause_and_a_crash) {
  wish.fewest = 1;
  host.seats = 1;
  host.loses_answers = true;
  EXPECT_TRUE(looks(3));
  EXPECT_EQ(so_far().order, "E1");
  host.orders.front().is_paid = true;
  EXPECT_TRUE(records->stop("home"));
  EXPECT_TRUE(records->restart("home"));
  start();
  host.seats = 5;
  EXPECT_FALSE(looks(3));
  EXPECT_EQ(ordered_for(), "张三|李四");
}

TEST_F(journey_of_two, does_not_order_again_when_its_own_hold_expires) {
  wish.fewest = 1;
  host.seats = 1;
  EXPECT_TRUE(looks());
  host.orders.clear();
  host.seats = 5;
  EXPECT_FALSE(looks(3));
  EXPECT_EQ(ordered_for(), "李四");
}

TEST_F(journey_of_two, names_whose_ticket_was_refunded_and_buys_no_second) {
  wish.fewest = 1;
  host.seats = 1;
  EXPECT_TRUE(looks());
  host.orders.front().is_paid = true;
  host.seats = 0;
  waiting.wait(seconds{61});
  EXPECT_TRUE(looks(2));
  EXPECT_FALSE(has_logged("does not order again"));
  host.orders.clear();
  waiting.wait(seconds{61});
  EXPECT_TRUE(looks(3));
  EXPECT_TRUE(has_logged("passengers 1, 2 still have no ticket; this job has ordered for 1 once"));
  host.seats = 5;
  EXPECT_FALSE(looks(3));
  EXPECT_EQ(ordered_for(), "李四");
}

TEST_F(journey_of_two, is_for_both_again_when_another_hold_expires) {
  host.orders.push_back({.number = "E9", .day = "2026-11-30"});
  EXPECT_TRUE(looks());
  host.orders.clear();
  waiting.wait(seconds{20});
  host.seats = 5;
  EXPECT_FALSE(looks(4));
  EXPECT_EQ(ordered_for(), "张三 李四");
}

TEST_F(journey_of_two, gives_up_a_waitlist_place_that_includes_who_has_a_ticket_now) {
  wish.fewest = 1;
  wish.may_wait = host.has_waitlist = true;
  EXPECT_TRUE(looks());
  ASSERT_EQ(host.waiting.size(), 1);
  host.seats = 1;
  EXPECT_TRUE(looks(2));
  EXPECT_EQ(ordered_for(), "张三");
  EXPECT_TRUE(host.waiting.empty());
}

TEST_F(journey_of_two, leaves_out_who_is_on_the_waitlist_until_that_ends) {
  host.others_waiting = {{.number = "H9", .day = "2026-11-30"},
                         {.number = "H8", .day = "2026-12-01", .people = {"李四"}}};
  host.seats = 5;
  EXPECT_TRUE(looks(2));
  EXPECT_EQ(ordered_for(), "李四");
  EXPECT_TRUE(has_logged("passenger 1 is on the waitlist"));
  host.orders.front().is_paid = true;
  host.lists_waiting = false;
  start();
  EXPECT_TRUE(looks(2)) << "an error does not say that the request has ended";
  host.lists_waiting = true;
  host.others_waiting.clear();
  EXPECT_FALSE(looks(20));
  EXPECT_EQ(ordered_for(), "李四|张三");
}

TEST_F(watched_journey, ends_when_another_waitlist_request_is_served) {
  host.others_waiting = {{.number = "H9", .day = "2026-11-30"}};
  host.seats = 5;
  ASSERT_TRUE(looks(2));
  host.orders = std::exchange(host.others_waiting, {});
  host.orders.front().is_paid = true;
  EXPECT_FALSE(looks(20));
  EXPECT_EQ(so_far().order, "H9");
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, does_not_join_the_waitlist_for_who_has_joined_meanwhile) {
  wish.may_wait = true;
  EXPECT_TRUE(looks(5));
  host.others_waiting = {{.number = "H9", .day = "2026-11-30"}};
  host.has_waitlist = true;
  EXPECT_TRUE(looks(2));
  EXPECT_TRUE(host.waiting.empty());
}

TEST_F(watched_journey, is_ordered_where_the_waitlist_cannot_be_read) {
  host.lists_waiting = false;
  host.seats = 1;
  EXPECT_FALSE(looks());
}

TEST_F(watched_journey, gives_up_a_waitlist_place_of_the_day_before) {
  wish.may_wait = host.has_waitlist = true;
  host.waiting_since = "2026-11-20";
  EXPECT_TRUE(looks());
  waiting.wait(std::chrono::hours{24});
  host.seats = 1;
  EXPECT_FALSE(looks(2));
  EXPECT_TRUE(host.waiting.empty());
}

TEST_F(journey_of_two, is_for_both_again_when_it_is_edited_to_another_journey) {
  host.orders.push_back({.number = "E9", .day = "2026-11-30", .is_paid = true});
  EXPECT_TRUE(looks());
  wish.days = {*parse_service_day("2026-12-01")};
  start();
  host.seats = 5;
  EXPECT_FALSE(looks());
  EXPECT_EQ(ordered_for(), "张三|张三 李四");
}

TEST_F(journey_of_two, stops_when_only_a_child_is_left_who_cannot_be_ordered_alone) {
  host.orders.push_back({.number = "E9", .day = "2026-11-30", .is_paid = true});
  host.seats = 5;
  host.refusal = row_of(refusal_code::child_alone).text_zh;
  EXPECT_FALSE(looks(2));
  EXPECT_EQ(so_far().state, job_state::stopped);
  EXPECT_TRUE(has_told(event::over));
}

TEST_F(journey_of_two, ends_its_group_with_a_partial_order) {
  wish.fewest = 1;
  wish.group = "visit";
  start();
  records->take_up("other", "visit");
  host.seats = 1;
  EXPECT_TRUE(looks(2));
  EXPECT_TRUE(records->is_served("other", "visit"));
}

TEST_F(watched_journey, is_judged_by_expected_times) {
  wish.leaves_from = 7 * 60;
  wish.leaves_until = 10 * 60;
  host.seats = 1;
  host.delay = "delay:430";
  EXPECT_TRUE(looks(2));
  EXPECT_TRUE(has_logged("430 minutes late, and expected to leave at 16:10"));
  EXPECT_TRUE(has_logged("[trains_late]"));
  EXPECT_FALSE(has_logged("[leaves_from]"));
  host.delay = "delay:30";
  wish.arrives_by = 18 * 60;
  EXPECT_TRUE(looks()) << "it arrives at 18:10";
  host.delay = "delay:20";
  EXPECT_FALSE(looks());
  EXPECT_TRUE(has_logged("20 minutes late"));
}

TEST_F(watched_journey, says_that_its_only_train_is_cancelled) {
  EXPECT_TRUE(looks());
  host.is_cancelled = true;
  EXPECT_TRUE(looks(3));
  EXPECT_TRUE(has_logged("[trains_cancelled]"));
  EXPECT_EQ(std::ranges::count(told, event::trouble), 1);
}

TEST_F(watched_journey, waits_in_line_and_looks_on) {
  wish.may_wait = true;
  host.has_waitlist = true;
  EXPECT_TRUE(looks(3));
  EXPECT_EQ(host.waiting.size(), 1);
  EXPECT_TRUE(has_told(event::waiting));
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.orders.size(), 1);
  EXPECT_TRUE(host.waiting.empty());  // who has a seat leaves the line
}

TEST_F(watched_journey, is_bought_longer_than_ridden_where_that_will_do) {
  host.kept = 1;
  EXPECT_TRUE(looks(20));
  EXPECT_TRUE(host.orders.empty());
  wish.may_be_longer = true;
  EXPECT_FALSE(looks(20));
  EXPECT_EQ(host.orders.size(), 1);
  EXPECT_TRUE(has_logged("北京 – 香港 (北京 – 深圳)"));
}

TEST_F(watched_journey, is_ordered_with_a_change_where_nothing_else_is_left) {
  host.changing = 1;
  EXPECT_TRUE(looks(3));
  EXPECT_EQ(host.asked["/lcquery/queryG"], 0);  // nobody allowed that
  wish.may_change = true;
  EXPECT_FALSE(looks());
  ASSERT_EQ(host.orders.size(), 1);
  EXPECT_EQ(host.orders.front().trains, (std::vector<std::string>{"G7", "G9"}));
  EXPECT_EQ(so_far().order, "E1");
  EXPECT_TRUE(has_logged("G7 北京南 – 武汉, 2026-11-30 09:00 + G9 武汉 – 深圳北, 2026-11-30"));
}

TEST_F(watched_journey, needs_no_change_where_there_is_a_seat) {
  wish.may_change = true;
  host.changing = host.seats = 1;
  EXPECT_FALSE(looks());
  ASSERT_EQ(host.orders.size(), 1);
  EXPECT_EQ(host.orders.front().trains, std::vector<std::string>{"G1"});
}

TEST_F(watched_journey, with_a_change_is_wanted_as_any_other) {
  wish.may_change = true;
  host.changing = 1;
  wish.tenths_max = 4'999;  // both together cost 500 yuan
  EXPECT_TRUE(looks(2));
  wish.tenths_max = 5'000;
  wish.not_trains = {"G9"};
  EXPECT_TRUE(looks(2));
  wish.not_trains = {};
  wish.minutes_max = 9 * 60;
  EXPECT_TRUE(looks(2));
  wish.minutes_max = 9 * 60 + 30;
  EXPECT_FALSE(looks());
}

TEST_F(watched_journey, with_a_change_is_ordered_once_though_the_answer_was_lost) {
  wish.may_change = true;
  host.changing = 5;
  host.loses_answers = true;
  EXPECT_FALSE(looks(100));
  EXPECT_EQ(so_far().state, job_state::ordered);
  EXPECT_EQ(host.orders.size(), 1);
}

// What one host in a thousand may do: the first train is held, and the second is not.
TEST_F(watched_journey, keeps_no_part_of_a_journey_with_a_change) {
  wish.may_change = true;
  host.changing = 5;
  host.sells_a_part = true;
  EXPECT_TRUE(looks(100));
  EXPECT_TRUE(host.orders.empty());
  EXPECT_EQ(host.asked["/otn/lcConfirmPassenger/confirmLCForQueue"], 1);  // not there again
  EXPECT_TRUE(has_logged("it was cancelled"));
  EXPECT_TRUE(has_told(event::trouble));
  EXPECT_FALSE(has_told(event::ordered));
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, keeps_no_part_that_it_finds_after_a_crash) {
  EXPECT_TRUE(records->begin_order("home", "G7 2026-11-30 + G9 2026-11-30", "me", time.now()));
  host.orders.push_back({.number = "E9", .day = "2026-11-30", .trains = {"G7"}});
  start();
  EXPECT_TRUE(looks());
  EXPECT_TRUE(host.orders.empty());
  EXPECT_TRUE(has_told(event::trouble));
}

TEST_F(watched_journey, keeps_an_order_whose_ticket_shows_both_numbers_of_a_run) {
  EXPECT_TRUE(records->begin_order("home", "G7 2026-11-30 + G9 2026-11-30", "me", time.now()));
  host.orders.push_back({.number = "E9", .day = "2026-11-30", .trains = {"G7/G10", "G9"}});
  start();
  EXPECT_FALSE(looks());
  EXPECT_EQ(so_far().order, "E9");
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, tells_of_a_part_that_cannot_be_given_back) {
  wish.may_change = true;
  host.changing = 5;
  host.sells_a_part = host.takes_nothing_back = true;
  EXPECT_TRUE(looks(100));
  EXPECT_EQ(host.orders.size(), 1);
  EXPECT_TRUE(has_logged("please do so"));
  EXPECT_TRUE(has_told(event::trouble));
}

TEST_F(watched_journey, goes_on_at_a_host_without_changes) {
  wish.may_change = true;
  host.knows_changes = false;
  EXPECT_TRUE(looks(24));  // two minutes
  EXPECT_LE(host.asked["/otn/lcQuery/init"], 2);
  host.seats = 1;
  EXPECT_FALSE(looks(2));
}

TEST_F(watched_journey, is_ordered_when_its_owner_has_read_the_picture) {
  host.shows_letters = true;
  host.seats = 1;
  auto const& pictures = host.asked["/otn/passcodeNew/getPassCodeNew"];
  auto shown = std::vector<std::byte>{};
  waiting.meanwhile = [&] {
    if (pictures > 0) {
      shown = std::max(shown, signed_in->seen().picture);
      records->answer("me", pictures == 1 ? "misread" : "123456");
    }
  };
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.orders.size(), 1);
  EXPECT_EQ(pictures, 2);
  EXPECT_FALSE(shown.empty());
  EXPECT_TRUE(has_told(event::trouble));  // that there is something to read
  EXPECT_TRUE(signed_in->seen().is_ready);
}

TEST_F(watched_journey, is_ordered_when_a_solver_has_read_the_picture) {
  account.solver = "https://host/solve";
  host.shows_letters = true;
  host.seats = 1;
  start();
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, ends_with_another_of_its_group) {
  wish.group = "new year";
  host.seats = 1;
  start();
  records->take_up("other", "new year");
  records->finish("other", job_state::ordered, "E7");
  EXPECT_FALSE(looks(3));
  EXPECT_EQ(so_far().state, job_state::stopped);
  EXPECT_TRUE(host.orders.empty());
}

TEST_F(watched_journey, begins_when_the_sale_does) {
  wish.begins = time.now() + std::chrono::hours{3};
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.searched_at.size(), 1);
  EXPECT_GE(host.searched_at.front(), *wish.begins);
  EXPECT_LT(host.searched_at.front(), *wish.begins + seconds{2});
}

// Hosts open some seconds late, and say "not yet" until then.
TEST_F(watched_journey, is_looked_for_each_second_while_the_sale_opens) {
  wish.begins = time.now() + std::chrono::hours{1};
  host.opens = *wish.begins + seconds{20};
  host.seats = 1;
  signed_in->keep_once();
  waiting.meanwhile = [&] {
    waiting.is_over =
        so_far().state != job_state::looking || time.now() > *wish.begins + std::chrono::minutes{2};
  };
  job->run();
  EXPECT_EQ(host.orders.size(), 1);
  EXPECT_LT(host.searched_at.front(), *wish.begins + seconds{1});
  EXPECT_LT(host.searched_at.back(), host.opens + seconds{2});
  for (auto i = std::size_t{1}; i < host.searched_at.size(); ++i) {
    EXPECT_GE(host.searched_at[i] - host.searched_at[i - 1], host_line::kBetweenSearches);
  }
}

TEST_F(watched_journey, is_over_with_its_last_day) {
  time.set(instant{std::chrono::sys_days{std::chrono::year{2026} / 12 / 1}});
  EXPECT_FALSE(looks());
  EXPECT_EQ(so_far().state, job_state::over);
}

TEST_F(watched_journey, ends_when_its_owner_stops_it) {
  EXPECT_TRUE(looks());
  EXPECT_TRUE(records->stop("home"));
  EXPECT_FALSE(records->stop("home"));
  host.seats = 1;
  EXPECT_FALSE(looks());
  EXPECT_TRUE(host.orders.empty());
  EXPECT_TRUE(records->restart("home"));
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.orders.size(), 1);
}

// All night long, and then their owner gets up.
TEST_F(watched_journey, asks_for_codes_ever_less_while_nobody_scans_them) {
  constexpr auto kCodesMax = 20;
  host.is_scanned = false;
  host.seats = 1;
  auto const& codes = host.asked["/passport/web/create-qr64"];
  auto const morning = time.now() + std::chrono::hours{12};
  while (time.now() < morning) {
    signed_in->keep_once();
    waiting.wait(seconds{30});
  }
  EXPECT_GT(codes, 3);
  EXPECT_LT(codes, kCodesMax);
  auto const before = codes;
  told.clear();
  host.is_scanned = true;
  EXPECT_TRUE(looks(2));
  EXPECT_EQ(codes, before);  // there is none to scan
  records->ask_to_sign_in("me");
  EXPECT_FALSE(looks());
  EXPECT_EQ(told, (std::vector{event::sign_in_needed, event::ordered}));
}

TEST_F(watched_journey, is_of_an_account_that_signs_in_by_password_and_a_message) {
  sign_in_by_password();
  waiting.meanwhile = [&] { records->answer("me", "123456"); };  // their phone rings
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.orders.size(), 1);
}

TEST_F(watched_journey, is_of_an_account_whose_challenges_somebody_else_answers) {
  account.solver = "https://host/solve";
  sign_in_by_password();
  EXPECT_FALSE(looks());
  EXPECT_EQ(host.orders.size(), 1);
}

}  // namespace
}  // namespace chepiao::upstream
