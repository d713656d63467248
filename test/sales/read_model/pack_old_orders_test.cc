#include "sales/read_model/pack_old_orders.h"

#include <gtest/gtest.h>

#include "sales/read_model/order_record_table.h"
#include "sales/read_model/order_schema.h"
#include "test/sales/read_model/some_orders.h"
#include "test/support/temporary_folder.h"
#include "test/support/ticket_bits.h"

namespace chepiao {
namespace {

// Orders 1 and 3 are Alice's, and 2 is Bob's.
constexpr auto kRowsOfVersion7 = R"sql(
INSERT INTO orders VALUES
  (1, x'F0000000000000010000000000000001', 11, 3, 'EUR', 700, 40, 1000, 2000, 2, 3, 2, 5,
   x'0A', x'0B', 'SPRING', 90),
  (2, x'F0000000000000020000000000000002', 22, 1, 'CNY', 1, 0, 0, 0, 0, 0, 0, 0,
   NULL, NULL, NULL, NULL),
  (3, x'F0000000000000030000000000000003', 11, 1, 'CNY', 1, 0, 0, 0, 0, 0, 0, 0,
   NULL, NULL, NULL, NULL);
INSERT INTO tickets VALUES
  (1, 0, 21, -22, 1, 1, 42, 20779, 3, 2, 5, 17, 300, '05', '12F', 1, 2, 350, 4, 1,
   9, 8, 1, 6, 1, 1, x'0C'),
  (1, 1, 23, 24, 0, 0, 43, 20780, 0, 3, 4, 0, 400, '', '', 0, 0, 0, 0, 0,
   7, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO money VALUES (1, 0, 1500, 0, 1, 700), (1, 1, 1600, 1, 0, 40);
)sql";

order_record first_order_of_version_7() {
  return {.id = test::order_number(1),
          .account = test::kAlice,
          .status = order_status::ticketed,
          .money = {{'E', 'U', 'R'}},
          .total = minor_units{700},
          .returned = minor_units{40},
          .credit = minor_units{5},
          .created_at = instant{milliseconds{1000}},
          .expires_at = instant{milliseconds{2000}},
          .refunded = ticket_bits(2),
          .changed = ticket_bits(2),
          .replaces = {std::byte{0x0A}},
          .waits_for = {std::byte{0x0B}},
          .promo = promo_use{.code = "SPRING", .discount = minor_units{90}},
          .tickets = {{.held = {.passenger = passenger_id{21},
                                .document = document_hash{~std::uint64_t{21}},
                                .type = passenger_type{1},
                                .leg = 1,
                                .departure = {service_id{42}, {20'779}},
                                .place_class = place_class_id{3},
                                .from = stop_index{2},
                                .to = stop_index{5},
                                .seat = seat_index{17},
                                .price = minor_units{300},
                                .coach = "05",
                                .label = "12F",
                                .place = ticket_place{1},
                                .boards_after = 2,
                                .public_price = minor_units{350},
                                .rules = rule_set_id{4},
                                .marks = 1},
                       .route_no = 9,
                       .sold_route_no = 8,
                       .sold_from = stop_index{1},
                       .sold_to = stop_index{6},
                       .not_run = true,
                       .fee_free = true,
                       .alternative = {std::byte{0x0C}}},
                      {.held = {.passenger = passenger_id{23},
                                .document = document_hash{24},
                                .departure = {service_id{43}, {20'780}},
                                .from = stop_index{3},
                                .to = stop_index{4},
                                .price = minor_units{400},
                                .coach = "",
                                .label = ""},
                       .route_no = 7,
                       .sold_route_no = 7,
                       .sold_from = stop_index{3},
                       .sold_to = stop_index{4}}},
          .money_lines = {{.at = instant{milliseconds{1500}},
                           .what = money_move::paid,
                           .method = payment_method{1},
                           .amount = minor_units{700}},
                          {.at = instant{milliseconds{1600}},
                           .what = money_move::returned,
                           .amount = minor_units{40}}}};
}

TEST(pack_old_orders, keeps_every_column_and_the_order_of_each_account) {
  auto const folder = test::temporary_folder{};
  auto const file = folder.path() / "store.db";
  auto earlier = order_migrations();
  std::erase_if(earlier, [](migration const& each) { return each.version > 7; });
  open_database(file, durability::in_order, earlier).execute(kRowsOfVersion7);
  // As a crash between the two halves of the migration leaves it.
  open_database(file, durability::in_order, order_migrations());

  auto db = open_database(file, durability::in_order, order_migrations());
  pack_old_orders(db);
  pack_old_orders(db);

  auto table = order_record_table{db};
  auto of_alice = std::vector<order_record>{};
  table.visit_back_from(table.latest_of(test::kAlice), [&](order_record const& row) {
    of_alice.push_back(row);
    return true;
  });
  ASSERT_EQ(of_alice.size(), 2U);
  EXPECT_EQ(of_alice[0].id, test::order_number(3));
  EXPECT_TRUE(of_alice[1] == first_order_of_version_7());
  auto of_bob = order_record{};
  EXPECT_EQ(table.find(test::order_number(2), of_bob), 2);
  EXPECT_EQ(of_bob.account, test::kBob);
}

}  // namespace
}  // namespace chepiao
