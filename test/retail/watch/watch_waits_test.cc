#include <algorithm>
#include <chrono>
#include <future>
#include <optional>

#include <gtest/gtest.h>

#include "platform/db/sql.h"
#include "retail/watch/watch_order.h"
#include "test/retail/watch/watched_sale.h"

// Jobs that join the waitlist where all is sold out.

namespace chepiao::test {
namespace {

constexpr auto kDepositTime = std::chrono::minutes{30};

class watch_waits : public watched_sale {
 protected:
  watch_waits() {
    world.limits.hold_time = std::chrono::hours{5};  // who buys here may think about it
    close();
    open();
    one_ = *buy(8, 0, 1);
    other_ = *buy(9, 0, 1);
  }

  static watch_wish on_g1(std::uint64_t person) {
    auto out = wish(person);
    out.services = {"G1"};
    return out;
  }
  static watch_wish patient(std::uint64_t person) {
    auto out = on_g1(person);
    out.waitlist = true;
    return out;
  }
  // What the job of the account has on the waitlist.
  std::optional<order_id> waits_as(std::uint64_t account) const { return job(account).waits.order; }
  auto times_joined(std::uint64_t account) const {
    return std::ranges::count(job(account).news, watch_news::step::joined, &watch_news::what);
  }
  order_id joins(std::uint64_t account) {
    EXPECT_TRUE(works_until([&] {
      auto const& news = job(account).news;
      return news.back().what == watch_news::step::joined;
    }));
    return waits_as(account).value_or(order_id{});
  }
  order_view view_of(order_id order) {
    auto promise = std::promise<result<order_view>>{};
    sales->find_order(order, [&](result<order_view> r) { promise.set_value(std::move(r)); });
    return promise.get_future().get().value_or(order_view{});
  }
  void pass(milliseconds time_passed) {
    time.advance(time_passed);
    sales->clock_moved();
    works();
  }

  order_id one_;    // the seats of G1
  order_id other_;  // likewise
};

TEST_F(watch_waits, who_has_paid_gets_the_next_seat_and_no_other_job) {
  add(2, on_g1(2));  // asked earlier
  add(1, patient(1));
  auto const order = joins(1);
  EXPECT_FALSE(is_order_of(order, job(1).id));

  pay(order, 1);
  give_back(one_, 8);
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  works();
  EXPECT_EQ(job(1).order, order);
  EXPECT_EQ(waits_as(1), std::nullopt);
  EXPECT_EQ(order_of(1).status, order_status::ticketed);
  EXPECT_FALSE(is_ordered(2));
}

TEST_F(watch_waits, who_has_not_paid_to_wait_is_no_worse_off_than_who_does_not_wait) {
  add(1, patient(1));
  auto const place = joins(1);
  give_back(one_, 8);
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  EXPECT_NE(job(1).order, place);
  EXPECT_EQ(order_of(1).status, order_status::reserved);
  EXPECT_EQ(view_of(place).status, order_status::cancelled) << "the order came instead of it";
  EXPECT_EQ(waits_as(1), std::nullopt);
}

TEST_F(watch_waits, the_place_stays_where_the_seat_was_gone_again) {
  add(1, patient(1));
  auto const place = joins(1);
  give_back(one_, 8);
  buy(7, 0, 1);  // before the job looks
  works();
  EXPECT_FALSE(is_ordered(1));
  EXPECT_EQ(view_of(place).status, order_status::init);
  EXPECT_EQ(waits_as(1), place);
}

TEST_F(watch_waits, who_is_paying_the_deposit_keeps_the_place_and_gets_the_seat_with_it) {
  add(1, patient(1));
  auto const place = joins(1);
  auto const payment = payment_id{1, 2};
  ASSERT_TRUE(ask(100, begin_payment{.order = place,
                                     .account = account_id{1},
                                     .method = payment_method::alipay,
                                     .payment = payment}));
  give_back(one_, 8);
  works();
  EXPECT_FALSE(is_ordered(1));
  auto taken = std::promise<bool>{};
  sales->submit_operation(take_payment{.payment = payment,
                                       .amount = minor_units{2'000},
                                       .money = world.schedule.money,
                                       .reference = "a"},
                          [&](auto const& done) { taken.set_value(done.has_value()); });
  ASSERT_TRUE(taken.get_future().get());
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  EXPECT_EQ(job(1).order, place);
  EXPECT_EQ(order_of(1).status, order_status::ticketed);
}

// A day that is not on sale yet is no part of what is waited for.
TEST_F(watch_waits, it_orders_nothing_else_once_the_deposit_is_paid) {
  auto const opens = world.schedule.day_start(kToday) + seconds{9 * 3600};
  for (auto const account : {1, 2}) {
    auto either = patient(static_cast<std::uint64_t>(account));
    either.days = {kToday + 1, kToday + 2};
    add(static_cast<std::uint64_t>(account), either);
  }
  joins(2);
  auto const place = joins(1);
  pay(place, 1);
  works();
  time.set(opens);
  ASSERT_TRUE(works_until([&] { return is_ordered(2); })) << "did not pay";
  works();
  EXPECT_FALSE(is_ordered(1));
  EXPECT_EQ(waits_as(1), place);
}

TEST_F(watch_waits, it_joins_again_after_ten_minutes) {
  add(1, patient(1));
  auto const first = joins(1);
  pass(kDepositTime);
  EXPECT_EQ(job(1).news.back().what, watch_news::step::waited);
  pass(std::chrono::minutes{9});
  EXPECT_EQ(waits_as(1), std::nullopt);
  pass(std::chrono::minutes{1});
  EXPECT_NE(joins(1), first);
}

TEST_F(watch_waits, whose_owner_cancelled_that_order_watches_and_joins_no_more) {
  add(1, patient(1));
  give_back(joins(1), 1);
  works();
  pass(std::chrono::hours{1});
  close();
  open();
  works();
  EXPECT_EQ(waits_as(1), std::nullopt);
  give_back(one_, 8);
  EXPECT_TRUE(works_until([&] { return is_ordered(1); }));
}

TEST_F(watch_waits, who_stops_a_job_keeps_a_place_that_is_paid) {
  add(1, patient(1));
  add(2, patient(2));
  auto const unpaid = joins(1);
  auto const paid = joins(2);
  pay(paid, 2);
  works();
  EXPECT_TRUE(watch->stop(account_id{1}, job(1).id));
  EXPECT_TRUE(watch->stop(account_id{2}, job(2).id));
  EXPECT_EQ(view_of(unpaid).status, order_status::cancelled);
  EXPECT_EQ(job(1).news.back().what, watch_news::step::stopped);
  EXPECT_EQ(waits_as(1), std::nullopt);
  EXPECT_EQ(view_of(paid).status, order_status::paid);
  EXPECT_EQ(job(2).news.back().what, watch_news::step::left_waiting);
  EXPECT_EQ(waits_as(2), paid);
  EXPECT_EQ(watch->watching(), 0U);
}

TEST_F(watch_waits, an_id_that_was_written_and_never_asked_for_is_no_order) {
  add(1, patient(1));
  auto const lost = order_id{1, ~std::to_underlying(job(1).id)};
  auto const written =
      watch_records::change{.job = job(1).id, .waits = watch_waiting{.order = lost}};
  records->write(std::span{&written, 1});
  close();
  open();
  EXPECT_EQ(waits_as(1), std::nullopt);
  EXPECT_NE(joins(1), lost);
  EXPECT_EQ(times_joined(1), 1);
}

TEST_F(watch_waits, asked_for_again_it_is_the_same_order) {
  add(1, patient(1));
  auto const order = joins(1);
  close();
  open();  // and nobody knows of it but the engine
  EXPECT_TRUE(works_until([&] { return waits_as(1) == order; }));
  EXPECT_EQ(sales->figures().orders_in_memory, 3U);
}

TEST_F(watch_waits, an_order_whose_answer_was_lost_is_found_again) {
  add(1, patient(1));
  auto const order = joins(1);
  known.waiting = view_of(order);
  auto const refused = watch_news{.what = watch_news::step::refused};
  auto const before = watch_records::change{
      .job = job(1).id, .news = refused, .waits = watch_waiting{.order = order}};
  records->write(std::span{&before, 1});
  close();
  open();
  EXPECT_EQ(times_joined(1), 2) << "its owner reads of it";
  EXPECT_EQ(waits_as(1), order);
  close();
  open();
  works();
  EXPECT_EQ(times_joined(1), 2) << "and need not again";
  pay(order, 1);
  give_back(one_, 8);
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  EXPECT_EQ(job(1).order, order);
}

TEST_F(watch_waits, another_of_the_group_buys_while_the_deposit_is_unpaid) {
  auto first = patient(1);
  first.group = "spring";
  add(1, first);
  auto const place = joins(1);
  auto second = wish(2);
  second.services = {"G2"};  // has seats
  second.group = "spring";
  time.advance(milliseconds{1});
  ASSERT_TRUE(watch->add(account_id{1}, watch_id{5}, second));
  ASSERT_TRUE(works_until([&] { return watch->watching() == 0; }));
  EXPECT_EQ(records->find(watch_id{5})->state, watch_state::ordered);
  EXPECT_EQ(records->find(watch_id{1'001})->news.back().what, watch_news::step::superseded);
  EXPECT_EQ(view_of(place).status, order_status::cancelled);
}

TEST_F(watch_waits, a_group_waits_with_who_has_paid) {
  auto first = patient(1);
  first.group = "spring";
  add(1, first);
  auto const order = joins(1);
  pay(order, 1);
  works();
  auto second = wish(2);
  second.services = {"G2"};  // has seats
  second.group = "spring";
  time.advance(milliseconds{1});
  ASSERT_TRUE(watch->add(account_id{1}, watch_id{5}, second));
  works();
  EXPECT_EQ(records->find(watch_id{5})->state, watch_state::watching);
  give_back(one_, 8);
  ASSERT_TRUE(works_until([&] { return watch->watching() == 0; }));
  EXPECT_EQ(records->find(watch_id{5})->news.back().what, watch_news::step::superseded);
  EXPECT_EQ(records->find(watch_id{1'001})->order, order);
}

TEST_F(watch_waits, it_waits_for_what_it_would_buy) {
  buy(7, 0, 1, "first");
  auto cheap = patient(1);
  cheap.classes = {"first", "second"};
  cheap.price_max = minor_units{2'000};
  cheap.longer = true;
  add(1, cheap);
  auto const waits = view_of(joins(1)).waits_for.value();
  ASSERT_EQ(waits.wishes.size(), 1U);
  EXPECT_EQ(waits.wishes[0].place_class, world.class_called("second"));

  auto curious = patient(2);
  curious.only_tell = true;
  add(2, curious);
  works();
  EXPECT_EQ(waits_as(2), std::nullopt);
}

TEST(watch_records, of_the_release_before_are_read) {
  auto const folder = temporary_folder{};
  {
    auto const kept = watch_records{folder.path()};
  }
  {
    auto old = sql::connection{folder.path() / "watch.db"};
    old.execute(
        "ALTER TABLE jobs DROP COLUMN waits_order; ALTER TABLE jobs DROP COLUMN waits_last;"
        "ALTER TABLE jobs DROP COLUMN progress;"
        "ALTER TABLE jobs DROP COLUMN waits_not_before; PRAGMA user_version = 1;"
        "INSERT INTO jobs (id, account, created_at, state, wish) VALUES (1, 2, 3, 0, x'');"
        "DROP TABLE news; CREATE TABLE news (job, at, step, why, departure, place_class);"
        "INSERT INTO news VALUES (1, 9, 0, 'first', '', ''), (1, 5, 0, 'second', '', '')");
  }
  auto const job = watch_records{folder.path()}.find(watch_id{1}).value();
  EXPECT_EQ(job.account, account_id{2});
  ASSERT_EQ(job.news.size(), 2U);
  EXPECT_EQ(job.news[1].why, "second");
  EXPECT_EQ(job.waits.order, std::nullopt);
}

}  // namespace
}  // namespace chepiao::test
