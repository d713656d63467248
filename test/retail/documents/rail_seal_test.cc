#include "retail/documents/rail_seal.h"

#include <gtest/gtest.h>

#include "retail/documents/uper_reader.h"
#include "test/retail/documents/some_tickets.h"

// What an independent reader finds in the whole barcode is looked at by ./dev drill tickets.

namespace chepiao {
namespace {

rail_seal seal_with(int fill) {
  auto seed = digest256{};
  seed.fill(static_cast<std::byte>(fill));
  return rail_seal{seed};
}

rail_ticket some_rail_ticket() {
  return {.issued_at = instant{std::chrono::minutes{29'900'000}},
          .currency = "CNY",
          .reference = "0194f7a1c5d2700083b65a1f0c9e4d27",
          .train = "G1",
          .from = {.uic_number = 0, .code = "VNP", .name = "北京南"},
          .to = {.uic_number = 0, .code = "AOH", .name = "上海虹桥"}};
}

TEST(rail_seal, tells_our_gates_what_the_compact_form_tells_them) {
  auto const seal = seal_with(7);
  auto const barcode = seal.seal(some_rail_ticket(), test::some_claims());
  EXPECT_EQ(seal.open(barcode), test::some_claims());
  EXPECT_LT(barcode.size(), 320U) << "it has to fit on a phone's screen";
}

TEST(rail_seal, has_the_same_key_after_a_restart_and_opens_nobody_elses) {
  auto const seal = seal_with(7);
  EXPECT_EQ(seal.public_key(), seal_with(7).public_key());
  EXPECT_EQ(seal.public_key().size(), 91U);
  EXPECT_EQ(seal_with(7).open(seal.seal(some_rail_ticket(), test::some_claims())),
            test::some_claims());
  EXPECT_FALSE(seal_with(8).open(seal.seal(some_rail_ticket(), test::some_claims())));
}

TEST(rail_seal, is_broken_by_every_flipped_bit_and_every_cut) {
  auto const seal = seal_with(7);
  auto const barcode = seal.seal(some_rail_ticket(), test::some_claims());
  for (auto bit = std::size_t{0}; bit + 8 < barcode.size() * 8; ++bit) {
    auto changed = barcode;
    changed[bit / 8] ^= std::byte{0x80} >> (bit % 8);
    EXPECT_FALSE(seal.open(changed)) << bit;
  }
  for (auto size = std::size_t{0}; size + 1 < barcode.size(); ++size) {
    EXPECT_FALSE(seal.open(std::span{barcode}.first(size))) << size;
  }
  EXPECT_FALSE(seal.open(std::vector<std::byte>(100'000, std::byte{0xFF})));
}

}  // namespace
}  // namespace chepiao
