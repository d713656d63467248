#include "platform/crypto/ed25519.h"

#include <charconv>
#include <cstdint>
#include <string_view>

#include <gtest/gtest.h>

#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

// RFC 8032, 7.1, test 2: one byte is signed.
constexpr auto kSeed =
    std::string_view{"4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb"};
constexpr auto kPublic =
    std::string_view{"3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c"};
constexpr auto kSignature = std::string_view{
    "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
    "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00"};

TEST(ed25519, signs_as_the_rfc_says) {
  auto seed = digest256{};
  for (auto i = std::size_t{0}; i < seed.size(); ++i) {
    auto value = std::uint8_t{};
    std::from_chars(&kSeed[2 * i], &kSeed[2 * i] + 2, value, 16);
    seed[i] = std::byte{value};
  }
  auto message = std::array{std::byte{0x72}};
  auto const key = ed25519::public_half(seed);
  auto const signature = ed25519::sign(seed, message);
  EXPECT_EQ(to_hex(key), kPublic);
  EXPECT_EQ(to_hex(signature), kSignature);
  EXPECT_TRUE(ed25519::is_signed(key, message, signature));
  message[0] = std::byte{0x73};
  EXPECT_FALSE(ed25519::is_signed(key, message, signature));
}

}  // namespace
}  // namespace chepiao
