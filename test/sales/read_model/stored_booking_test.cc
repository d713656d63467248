#include <string>

#include <gtest/gtest.h>

#include "sales/read_model/order_schema.h"
#include "sales/read_model/order_view.h"
#include "test/sales/read_model/changed_booking.h"
#include "test/support/temporary_folder.h"
#include "test/support/ticket_bits.h"

namespace chepiao::test::changed_booking {
namespace {

using numbers = std::vector<std::uint64_t>;

class stored_bookings : public testing::Test {
 protected:
  void fold(std::vector<record> records) {
    auto const batch = order_store::batch{store->applied_seq() + 1, shared(std::move(records))};
    store->apply({&batch, 1});
  }
  order_view view(std::uint64_t n) { return view_of(store->find(order_number(n)).value()); }
  numbers orders_with(std::uint64_t n) {
    auto const booking = store->find_booking(order_number(n)).value();
    auto out = numbers{};
    for (auto const& each : booking.orders) {
      EXPECT_EQ(view_of(each).booking(), booking.orders.front().order);
      EXPECT_EQ(each.booking, booking.orders.front().order);
      out.push_back(each.order.low);
    }
    return out;
  }
  // Changes of order 3, numbered from 100.
  void abandon_changes(std::size_t changes) {
    for (auto n = std::uint64_t{100}; n < 100 + changes; ++n) {
      fold({record_of({hold(n, 1, exchange{order_number(3), {1}})}),
            record_of({order_cancelled{order_number(n)}})});
    }
  }
  sql::connection close_as_version_8() {
    store.reset();
    auto db = sql::connection{folder.path() / "store.db"};
    db.execute(
        "DROP TABLE booking_links; DROP TABLE archived_payments; DROP TABLE recalls;"
        " DROP TABLE steps; DROP TABLE open_changes; ALTER TABLE notices DROP tickets;"
        " ALTER TABLE applied DROP archive_number; PRAGMA user_version = 8");
    return db;
  }
  void reopen() {
    store.reset();
    store = std::make_unique<order_store>(folder.path());
  }

  temporary_folder folder;
  std::unique_ptr<order_store> store = std::make_unique<order_store>(folder.path());
};

TEST_F(stored_bookings, are_found_by_any_of_their_orders) {
  fold(history());
  fold({record_of({hold(5, 1, {}), hold(6, 1, exchange{order_number(3), {1}})})});
  for (auto const n : numbers{1, 2, 3, 4, 6}) {
    EXPECT_EQ(orders_with(n), (numbers{1, 2, 3, 4, 6}));
  }
  EXPECT_EQ(orders_with(5), numbers{5});
  EXPECT_FALSE(store->find_booking(order_number(7)));
}

TEST_F(stored_bookings, list_their_money_by_time) {
  auto records = history();
  records[loss].at = records[rebook_hold].at;
  fold(records);
  auto const booking = store->find_booking(order_number(2)).value();
  auto text = std::string{};
  for (auto const& line : booking.money) {
    text += std::to_string(line.order.low);
    text += "+-f"[std::to_underlying(line.what)];
    text += std::to_string(count(line.amount)) + ' ';
  }
  EXPECT_EQ(text, "1+300 3+105 3f5 1-100 4+100 3-100 4-100 ");
}

TEST_F(stored_bookings, credit_and_end_the_tickets_of_every_order_in_a_change) {
  fold(history(joint_hold));
  EXPECT_EQ(view(3).due, minor_units{105});
  EXPECT_EQ(view(3).replaces.value().parts(),
            (ticket_set{{order_number(1), ticket_bits(0b1)}, {order_number(2), ticket_bits(0b1)}}));
  EXPECT_EQ(view(2).status, order_status::ticketed);
  fold({history()[joint_payment]});
  EXPECT_EQ(view(1).status, order_status::changed);
  EXPECT_EQ(view(2).status, order_status::changed);
}

TEST_F(stored_bookings, give_no_credit_for_a_rebooked_ticket_and_leave_it_refunded) {
  fold(history(rebook_hold));
  EXPECT_EQ(view(4).due, minor_units{100});
  EXPECT_EQ(view(4).replaces.value().rebooks, (ticket_set{{order_number(1), ticket_bits(0b100)}}));
  fold({history()[rebook_payment]});
  EXPECT_EQ(view(1).changed, ticket_bits(0b011));
}

TEST_F(stored_bookings, mark_a_change_as_a_test_if_any_of_its_credit_is) {
  auto records = history(joint_payment);
  std::get<payment_captured>(records[sale].events[2]).method = payment_method::stripe;
  std::get<payment_captured>(records[joint_payment].events[0]).method = payment_method::stripe;
  auto& events = records[simple_change].events;
  events.insert(events.begin() + 1, payment_captured{order_number(2), {}, minor_units{1}});
  fold(records);
  EXPECT_FALSE(view(1).is_test);
  EXPECT_TRUE(view(3).is_test);
}

TEST_F(stored_bookings, list_only_the_latest_abandoned_changes) {
  fold(history());
  abandon_changes(stored_booking::kAbandonedMax + 2);
  auto expected = orders_with(1);
  ASSERT_EQ(expected.size(), 4 + stored_booking::kAbandonedMax);
  EXPECT_EQ(expected[4], 102U);
  expected.insert(expected.begin() + 4, 100);
  EXPECT_EQ(orders_with(100), expected);
}

TEST_F(stored_bookings, are_joined_in_a_store_of_an_earlier_release) {
  fold(history());
  abandon_changes(stored_booking::kAbandonedMax + 2);
  auto const expected = orders_with(1);
  close_as_version_8();
  // As a crash between the two halves of the migration leaves it.
  open_database(folder.path() / "store.db", durability::in_order, order_migrations());
  reopen();
  EXPECT_EQ(orders_with(110), expected);
  reopen();
  EXPECT_EQ(orders_with(1), expected);
}

TEST_F(stored_bookings, need_a_rebuild_if_an_order_to_join_is_damaged) {
  fold(history());
  close_as_version_8().execute("UPDATE orders SET form = x'00' WHERE order_no = 2");
  EXPECT_THROW(reopen(), unusable_database);
}

TEST_F(stored_bookings, are_found_by_reference_among_the_latest_orders_of_their_account) {
  auto events = std::vector<event>{reservation(0, kAlice, 0)};
  for (auto n = std::uint64_t{1}; n <= order_store::kReferenceSearchMax; ++n) {
    events.emplace_back(reservation(n, kAlice, 0));
  }
  fold({record_of(std::move(events))});
  EXPECT_EQ(store->find_by_reference(kAlice, reference_of(order_number(1))), order_number(1));
  EXPECT_FALSE(store->find_by_reference(kBob, reference_of(order_number(1))));
  EXPECT_FALSE(store->find_by_reference(kAlice, reference_of(order_number(0))));
}

TEST_F(stored_bookings, call_a_missed_connection_free_although_it_frees_nothing_new) {
  fold(history(sale));
  fold({record_of({order_affected{order_number(1), order_change::connection_missed, {1}, {}}})});
  EXPECT_TRUE(store->notices_of(kAlice, 100, 1).at(0).fee_free);
}

}  // namespace
}  // namespace chepiao::test::changed_booking
