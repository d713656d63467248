#include "retail/documents/rail_ticket.h"

#include <gtest/gtest.h>

#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

// 20 November 2026, 10:00 UTC.
instant const kIssued =
    std::chrono::sys_days{std::chrono::year{2026} / 11 / 20} + std::chrono::hours{10};

// Both were made by two other encoders, which agreed.
TEST(rail_ticket, has_the_bytes_that_others_make_of_a_seat_in_europe) {
  auto const ticket =
      rail_ticket{.issued_at = kIssued,
                  .reference = "CP12AB34",
                  .who = rail_ticket::traveller{"Ada", "Lövelace", {}},
                  .train = "G123",
                  .departs_after_days = 3,
                  .departs_minute = 485,
                  .from = {.uic_number = 8'727'100, .code = {}, .name = "Paris Nord"},
                  .to = {.uic_number = 8'400'058, .code = {}, .name = {}},
                  .coach = "07",
                  .place = "12A",
                  .price = 10'000};
  EXPECT_EQ(
      to_hex(to_fcb3(ticket)),
      "608409c382a869628443a0c594184cda200a800003416461094cc3b676656c616365808030015004040048ec"
      "59330242951dc0165c852830b934b9902737b9321e5c01306e06c59410227100");
}

TEST(rail_ticket, has_the_bytes_that_others_make_of_a_seat_in_china) {
  auto const ticket =
      rail_ticket{.issued_at = kIssued,
                  .currency = "CNY",
                  .reference = "E123456789",
                  .who = rail_ticket::traveller{"三", "张", {}},
                  .train = "G1",
                  .departs_after_days = 10,
                  .departs_minute = 540,
                  .arrives_minute = 808,
                  .quarters_to_utc = -32,
                  .from = {.uic_number = 0, .code = "VNP", .name = "北京南"},
                  .to = {.uic_number = 0, .code = "AOH", .name = "上海虹桥"},
                  .coach = "07",
                  .place = "12A",
                  .price = 55'300,
                  .checks = rail_ticket::control{.identity_card = true, .online = true}};
  EXPECT_EQ(
      to_hex(to_fcb3(ticket)),
      "709409c382a86962c39d642a2b164cda356cddc394015000007c9711207cb7941010060057a08080051d882e"
      "01d69d400e0cf9013cb192fc97559cb1b2e19c97115cd6b6fd13373cd434a870e328c01306e06c59410300d8"
      "040120");
}

}  // namespace
}  // namespace chepiao
