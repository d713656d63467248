#include "sales/read_model/order_record.h"

#include <gtest/gtest.h>

#include "platform/base/bytes.h"
#include "test/sales/read_model/some_orders.h"
#include "test/support/ticket_bits.h"

namespace chepiao {
namespace {

order_record row_with_every_field() {
  auto held = test::ticket_in_seat(7);
  held.departure.day.days = -3;
  held.place = ticket_place::standing;
  held.boards_after = 2;
  held.public_price = minor_units{60'000};
  held.rules = rule_set_id{4};
  held.marks = 255;
  return {.id = {.high = ~std::uint64_t{0}, .low = 1},
          .account = test::kAlice,
          .previous = 5'000'000'000,
          .status = order_status::changed,
          .money = {{'E', 'U', 'R'}},
          .total = minor_units{128},
          .returned = minor_units{127},
          .credit = minor_units{-1},
          .created_at = test::kMorning,
          .expires_at = instant::max(),
          .refunded = ticket_bits(~std::uint64_t{0}),
          .changed = ticket_bits(2),
          .replaces = std::vector<std::byte>(300, std::byte{0x80}),
          .waits_for = {std::byte{1}},
          .promo = promo_use{.code = "SPRING", .discount = minor_units{900}},
          .tickets = {{.held = held,
                       .route_no = 9,
                       .sold_route_no = 8,
                       .sold_from = stop_index{1},
                       .sold_to = stop_index{6},
                       .not_run = true,
                       .fee_free = true,
                       .alternative = {std::byte{0}, std::byte{2}}},
                      {.held = test::ticket_in_seat(8)}},
          .money_lines = {{.at = test::kMorning,
                           .what = money_move::fee,
                           .method = payment_method::balance,
                           .amount = minor_units{20}}}};
}

TEST(order_record, is_unpacked_as_it_was_packed_whatever_the_target_held) {
  auto buffer = std::vector<std::byte>{};
  auto target = order_record{};
  for (auto const& row : {row_with_every_field(), order_record{}, row_with_every_field()}) {
    unpack_order(pack_order(row, buffer), target);
    EXPECT_TRUE(target == row);
  }
}

TEST(order_record, is_refused_when_too_short_or_too_long) {
  auto buffer = std::vector<std::byte>{};
  auto const packed = pack_order(row_with_every_field(), buffer);
  auto target = order_record{};
  for (auto size = std::size_t{0}; size < packed.size(); ++size) {
    EXPECT_THROW(unpack_order(packed.first(size), target), corrupt_bytes) << size;
  }
  auto longer = std::vector<std::byte>{packed.begin(), packed.end()};
  longer.emplace_back();
  EXPECT_THROW(unpack_order(longer, target), corrupt_bytes);
}

// Stores on disk have this layout.
TEST(order_record, keeps_its_stored_form) {
  auto buffer = std::vector<std::byte>{};
  auto const packed = pack_order(row_with_every_field(), buffer);
  auto checksum = std::uint64_t{0};
  for (auto const each : packed) {
    checksum = checksum * 257 + std::to_integer<std::uint64_t>(each);
  }
  EXPECT_EQ(checksum, 0xEA5F18C105878A6BU);
}

}  // namespace
}  // namespace chepiao
