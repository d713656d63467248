#include "platform/crypto/siphash.h"

#include <vector>

#include <gtest/gtest.h>

#include "identity/abuse/device_names.h"
#include "test/support/seeded_rng.h"

namespace chepiao::test::siphash_tests {
namespace {

constexpr auto kKey = siphash_key{0x0706050403020100ULL, 0x0F0E0D0C0B0A0908ULL};

// From the reference implementation (github.com/veorq/SipHash, vectors.h): the input is 00 01 02
// ...
TEST(siphash, gives_the_published_values) {
  struct {
    std::size_t size;
    std::uint64_t hash;
  } const rows[] = {{0, 0x726FDB47DD0E0E31ULL},
                    {1, 0x74F839C593DC67FDULL},
                    {2, 0x0D6C8009D9A94F5AULL},
                    {8, 0x93F5F5799A932462ULL},
                    {15, 0xA129CA6149BE45E5ULL}};
  for (auto const& row : rows) {
    auto input = std::vector<std::byte>{};
    for (auto i = std::size_t{0}; i < row.size; ++i) {
      input.push_back(static_cast<std::byte>(i));
    }
    EXPECT_EQ(siphash(kKey, input), row.hash) << row.size;
  }
  EXPECT_EQ(siphash(kKey, 0x0706050403020100ULL), 0x93F5F5799A932462ULL);
}

TEST(device_name, is_read_back_and_cannot_be_made_up) {
  auto chance = seeded_rng{1};
  auto const names = device_names{kKey};
  auto const name = names.fresh(chance);
  EXPECT_NE(names.read(name), 0U);
  EXPECT_NE(names.read(name), names.read(names.fresh(chance)));
  EXPECT_EQ((device_names{{1, 2}}.read(name)), 0U) << "another house's";
  for (auto i = std::size_t{0}; i < name.size(); ++i) {
    auto changed = name;
    changed[i] = changed[i] == '0' ? '1' : '0';
    EXPECT_EQ(names.read(changed), 0U) << changed;
  }
  for (auto const* bad : {"", "0", "00000000000000000000000000000000", "+1", "device"}) {
    EXPECT_EQ(names.read(bad), 0U) << bad;
  }
}

}  // namespace
}  // namespace chepiao::test::siphash_tests
