#include "sales/read_model/order_view.h"

#include <gtest/gtest.h>

#include "test/sales/read_model/some_orders.h"
#include "test/support/ticket_bits.h"

namespace chepiao::order_view_tests {
namespace {

stored_order partly_refunded_order() {
  return {.order = test::order_number(1),
          .account = test::kAlice,
          .status = order_status::ticketed,
          .money = {},
          .total = minor_units{166'050},
          .returned = minor_units{50'000},
          .created_at = test::kMorning,
          .expires_at = test::kMorning + seconds{600},
          .refunded = ticket_bits(0b101),
          .tickets = {test::ticket_in_seat(0), test::ticket_in_seat(1), test::ticket_in_seat(2)},
          .changed = ticket_bits(0b100)};
}

TEST(stored_order_view, has_every_stored_field) {
  auto const stored = partly_refunded_order();
  auto const view = view_of(stored);
  EXPECT_EQ(view.order, stored.order);
  EXPECT_EQ(view.account, stored.account);
  EXPECT_EQ(view.status, stored.status);
  EXPECT_EQ(view.money, stored.money);
  EXPECT_EQ(view.total, stored.total);
  EXPECT_EQ(view.returned, stored.returned);
  EXPECT_EQ(view.created_at, stored.created_at);
  EXPECT_EQ(view.expires_at, stored.expires_at);
  EXPECT_EQ(view.refunded, stored.refunded);
  EXPECT_EQ(view.tickets, stored.tickets);
  EXPECT_EQ(view.changed, stored.changed);
  EXPECT_FALSE(view.replaces);
  EXPECT_FALSE(view.waits_for);
}

TEST(stored_order_view, of_a_change_has_the_old_tickets_and_both_fees) {
  auto stored = partly_refunded_order();
  stored.credit = minor_units{9'000};
  stored.replaces = exchange{.order = test::order_number(2),
                             .tickets = {0, 2, 63},
                             .fee = minor_units{500},
                             .difference_fee = minor_units{70}};
  auto const expected = exchange_view{.order = test::order_number(2),
                                      .tickets = ticket_bits(0x8000'0000'0000'0005),
                                      .credit = minor_units{9'000},
                                      .fee = minor_units{570}};
  EXPECT_EQ(view_of(stored).replaces, expected);
}

TEST(stored_order_view, of_a_waitlist_order_says_whether_added_trains_count) {
  auto expected =
      waiting_view{.passengers = {{passenger_id{1}, document_hash{2}, passenger_type::adult}},
                   .wishes = {waiting_wish{}},
                   .ends_at = test::kMorning,
                   .deposit = minor_units{5'000}};
  auto stored = partly_refunded_order();
  auto& waiting = stored.waits_for.emplace();
  waiting.passengers = expected.passengers;
  waiting.wishes = expected.wishes;
  waiting.ends_at = expected.ends_at;
  waiting.deposit = expected.deposit;
  EXPECT_EQ(view_of(stored).waits_for, expected);

  waiting.added = added_trains{};
  expected.added_trains = true;
  EXPECT_EQ(view_of(stored).waits_for, expected);
}

TEST(order_status_names, are_those_of_the_api) {
  EXPECT_EQ(status_name(order_status::init), "INIT");
  EXPECT_EQ(status_name(order_status::reserved), "RESERVED");
  EXPECT_EQ(status_name(order_status::paid), "PAID");
  EXPECT_EQ(status_name(order_status::ticketed), "TICKETED");
  EXPECT_EQ(status_name(order_status::cancelled), "CANCELLED");
  EXPECT_EQ(status_name(order_status::expired), "EXPIRED");
  EXPECT_EQ(status_name(order_status::refunded), "REFUNDED");
  EXPECT_EQ(status_name(order_status::changed), "CHANGED");
}

}  // namespace
}  // namespace chepiao::order_view_tests
