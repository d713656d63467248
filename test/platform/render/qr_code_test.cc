#include "platform/render/qr_code.h"

#include <cstdint>

#include <gtest/gtest.h>

namespace chepiao {
namespace {

std::uint32_t number_at(std::string const& bytes, std::size_t at) {
  auto out = std::uint32_t{0};
  for (auto i = std::size_t{0}; i < 4; ++i) {
    out = out << 8U | static_cast<unsigned char>(bytes[at + i]);
  }
  return out;
}

// What it says is read back in test/drill/wire12306.mjs.
TEST(qr_code, is_a_square_picture_without_a_palette) {
  auto const png = qr_png("https://tickets.example.org/confirm-sign-in#1", 6);
  ASSERT_TRUE(png.starts_with("\x89PNG\r\n\x1A\n"));
  constexpr auto kWidth = std::size_t{16};
  constexpr auto kHeight = std::size_t{20};
  constexpr auto kColours = std::size_t{25};
  constexpr auto kPalette = 3;
  EXPECT_EQ(number_at(png, kWidth), number_at(png, kHeight));
  EXPECT_EQ(number_at(png, kWidth) % 6, 0U);
  EXPECT_NE(png[kColours], kPalette) << "some clients take pictures with one for broken";
}

}  // namespace
}  // namespace chepiao
