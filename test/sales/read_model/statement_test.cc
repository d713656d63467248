#include <gtest/gtest.h>

#include "test/sales/read_model/some_orders.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

using test::kAlice;
using test::kBob;
using test::kMorning;
using test::order_number;
using test::reservation;

constexpr auto kLater = kMorning + seconds{1};

class statement : public ::testing::Test {
 protected:
  void happens(event e) { test::apply(store_, ++seq_, {std::move(e)}); }
  void alice_pays(std::uint64_t order, std::int64_t amount) {
    happens(reservation(order, kAlice, 2));
    test::apply(store_, ++seq_,
                {payment_captured{order_number(order), payment_method::alipay, minor_units{amount}},
                 order_ticketed{order_number(order)}});
  }
  std::vector<money_line> of(account_id who) { return store_.statement_of(who, kMorning, kLater); }

  test::temporary_folder folder_;
  order_store store_{folder_.path()};
  std::uint64_t seq_ = 0;
};

TEST_F(statement, tells_what_was_paid_and_how) {
  alice_pays(1, 110'700);
  auto const lines = of(kAlice);
  ASSERT_EQ(lines.size(), 1U);
  EXPECT_EQ(lines[0].order, order_number(1));
  EXPECT_EQ(lines[0].what, money_move::paid);
  EXPECT_EQ(lines[0].method, payment_method::alipay);
  EXPECT_EQ(lines[0].amount, minor_units{110'700});
  EXPECT_EQ(lines[0].at, kMorning);
}

TEST_F(statement, tells_what_came_back_and_what_was_kept) {
  alice_pays(1, 110'700);
  happens(tickets_refunded{order_number(1), {0}, minor_units{52'600}, minor_units{2'750}});
  auto const lines = of(kAlice);
  ASSERT_EQ(lines.size(), 3U);
  EXPECT_EQ(lines[1].what, money_move::returned);
  EXPECT_EQ(lines[1].amount, minor_units{52'600});
  EXPECT_EQ(lines[2].what, money_move::fee);
  EXPECT_EQ(lines[2].amount, minor_units{2'750});
}

TEST_F(statement, has_no_line_for_nothing) {
  alice_pays(1, 110'700);
  happens(tickets_refunded{order_number(1), {0}, minor_units{55'350}, minor_units{0}});
  EXPECT_EQ(of(kAlice).size(), 2U);
}

TEST_F(statement, is_for_its_account_and_its_time_only) {
  alice_pays(1, 110'700);
  EXPECT_TRUE(of(kBob).empty());
  EXPECT_TRUE(store_.statement_of(kAlice, kLater, kLater + seconds{60}).empty());
  EXPECT_TRUE(store_.statement_of(kAlice, kMorning - seconds{60}, kMorning).empty());
}

TEST_F(statement, of_an_order_made_and_paid_in_one_transaction_is_the_same) {
  auto const batches = std::vector{
      test::batch_of(1, {reservation(1, kAlice, 2)}),
      test::batch_of(
          2, {payment_captured{order_number(1), payment_method::counter, minor_units{110'700}},
              order_ticketed{order_number(1)}})};
  store_.apply(batches);
  auto const lines = of(kAlice);
  ASSERT_EQ(lines.size(), 1U);
  EXPECT_EQ(lines[0].method, payment_method::counter);
}

day_closed books_of(std::uint16_t day) {
  return {.day = service_day{day},
          .balances = {{.money = {{'C', 'N', 'Y'}}, .account = 5, .balance = minor_units{-1}},
                       {.money = {{'C', 'N', 'Y'}}, .account = 2, .balance = minor_units{1}}}};
}

TEST_F(statement, of_the_house_is_its_closed_days_latest_first) {
  for (auto const day : {20'779, 20'780, 20'781}) {
    happens(books_of(static_cast<std::uint16_t>(day)));
  }
  EXPECT_EQ(store_.closed_days(service_day{20'781}, 100),
            (std::vector{books_of(20'780), books_of(20'779)}));
  EXPECT_EQ(store_.closed_days(service_day{20'782}, 1), std::vector{books_of(20'781)});
}

}  // namespace
}  // namespace chepiao
