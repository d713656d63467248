#include "sales/read_model/order_fold.h"

#include <gtest/gtest.h>

#include "test/sales/read_model/some_orders.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

using test::kAlice;
using test::order_number;

constexpr auto kFirst = departure_id{service_id{7}, service_day{20'800}};
constexpr auto kAdded = departure_id{service_id{9}, service_day{20'800}};

waiting_wish wish_for(departure_id departure, instant closes_at) {
  auto out = waiting_wish{};
  out.departure = departure;
  out.to = stop_index{3};
  out.closes_at = closes_at;
  out.prices = {minor_units{5'000}};
  return out;
}

order_waitlisted waitlisted() {
  return {.order = order_number(1),
          .account = kAlice,
          .money = {},
          .pay_by = instant{seconds{100}},
          .ends_at = instant{seconds{1'000}},
          .deposit = minor_units{5'000},
          .passengers = {{passenger_id{1}, document_hash{2}, passenger_type::adult}},
          .wishes = {wish_for(kFirst, instant{seconds{1'000}})},
          .added = added_trains{.known = 8, .before = seconds{3'600}, .moment = {}}};
}

order_widened widened() {
  return {
      .order = order_number(1), .known = 10, .wishes = {wish_for(kAdded, instant{seconds{2'000}})}};
}

void expect_both_wishes(order_store& store) {
  auto const order = store.find(order_number(1)).value();
  ASSERT_TRUE(order.waits_for);
  ASSERT_EQ(order.waits_for->wishes.size(), 2U);
  EXPECT_EQ(order.waits_for->wishes[0].departure, kFirst);
  EXPECT_EQ(order.waits_for->wishes[1].departure, kAdded);
  EXPECT_EQ(order.waits_for->ends_at, instant{seconds{2'000}});
  EXPECT_TRUE(order.waits_for->added);
}

TEST(waiting_order, takes_a_train_that_was_added_later) {
  auto const folder = test::temporary_folder{};
  auto store = order_store{folder.path()};
  test::apply(store, 1, {waitlisted()});
  test::apply(store, 2, {widened()});
  expect_both_wishes(store);
}

TEST(waiting_order, takes_it_in_the_transaction_in_which_it_began_to_wait) {
  auto const folder = test::temporary_folder{};
  auto store = order_store{folder.path()};
  test::apply(store, 1, {waitlisted(), widened()});
  expect_both_wishes(store);
}

TEST(waiting_order, has_notices_of_a_disruption_and_of_the_deposit_that_goes_back) {
  auto const id = order_number(1);
  for (auto const& ending : std::vector<event>{
           order_cancelled{.order = id, .cause = refund_cause::disruption}, order_expired{id}}) {
    auto const folder = test::temporary_folder{};
    auto store = order_store{folder.path()};
    test::apply(store, 1,
                {waitlisted(), payment_captured{id, {}, minor_units{5'000}},
                 order_affected{id, order_change::not_running, {}, {}}, ending});
    auto const notices = store.notices_of(kAlice, 100, 10);
    ASSERT_EQ(notices.size(), 2U);
    EXPECT_EQ(notices[1].kind, notice_kind::not_running);
    EXPECT_EQ(notices[0].kind, notice_kind::waitlist_ended);
    EXPECT_EQ(notices[0].amount, minor_units{5'000});
  }
}

TEST(waiting_order, must_be_known_to_wait) {
  auto const folder = test::temporary_folder{};
  auto store = order_store{folder.path()};
  test::apply(store, 1, {test::reservation(1, kAlice, 1)});
  EXPECT_THROW(test::apply(store, 2, {widened()}), store_mismatch);
}

}  // namespace
}  // namespace chepiao
