#include "back_office/shop/palette.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace chepiao {
namespace {

constexpr auto kAa = 4.5;

srgb_color hex(std::string_view text) {
  return srgb_color::parse(text).value();
}

double wcag_luminance(srgb_color color) {
  auto const linear = [](std::uint8_t channel) {
    auto const value = channel / 255.0;
    return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
  };
  return 0.2126 * linear(color.red) + 0.7152 * linear(color.green) + 0.0722 * linear(color.blue);
}

// As WCAG 2 defines it: from 1 to 21.
double contrast_ratio(srgb_color one, srgb_color other) {
  auto const ratio = (wcag_luminance(one) + 0.05) / (wcag_luminance(other) + 0.05);
  return std::max(ratio, 1 / ratio);
}

// Tokens as the shop's own style sheet has them.
std::vector<srgb_color> tokens(std::string const& sheet, std::vector<std::string> const& names) {
  auto file = std::ifstream{CHEPIAO_SOURCE_DIR "/web/src/styles/" + sheet};
  auto const css = std::string{std::istreambuf_iterator{file}, {}};
  auto out = std::vector<srgb_color>{};
  for (auto const& name : names) {
    auto const start = css.find('#', css.find("--color-" + name + ":"));
    out.push_back(hex(css.substr(start, css.find(';', start) - start)));
  }
  return out;
}

// Includes black, white, yellow and the other corners of the colour cube.
std::vector<srgb_color> color_grid() {
  auto out = std::vector<srgb_color>{};
  for (auto i = 0; i < 6 * 6 * 6; ++i) {
    out.push_back({static_cast<std::uint8_t>(i % 6 * 51), static_cast<std::uint8_t>(i / 6 % 6 * 51),
                   static_cast<std::uint8_t>(i / 36 * 51)});
  }
  return out;
}

void expect_readable(std::string const& sheet, shop_palette (*derive)(srgb_color)) {
  auto const surfaces = tokens(sheet, {"white", "paper", "card", "warn-soft", "danger-soft"});
  auto const texts = tokens(sheet, {"ink", "muted", "warn", "danger"});
  for (auto const brand : color_grid()) {
    SCOPED_TRACE(brand.text());
    auto const palette = derive(brand);
    auto grounds = surfaces;
    grounds.push_back(palette.rail_soft);
    for (auto const ground : grounds) {
      EXPECT_GE(contrast_ratio(palette.rail, ground), kAa) << ground.text();
      EXPECT_GE(contrast_ratio(palette.rail_deep, ground), kAa) << ground.text();
    }
    for (auto const text : texts) {
      EXPECT_GE(contrast_ratio(text, palette.rail_soft), kAa) << text.text();
    }
    EXPECT_GE(contrast_ratio(palette.on_header, palette.header), kAa);
  }
}

TEST(shop_palettes, measure_contrast_as_wcag_does) {
  EXPECT_NEAR(contrast_ratio(hex("000"), hex("fff")), 21, 0.001);
  EXPECT_NEAR(contrast_ratio(hex("fff"), hex("767676")), 4.54, 0.005);
}

TEST(shop_palettes, are_readable_in_light_mode_for_any_color) {
  expect_readable("theme.css", light_palette);
}

TEST(shop_palettes, are_readable_in_dark_mode_for_any_color) {
  expect_readable("dark.css", dark_palette);
}

TEST(shop_palettes, keep_the_color_where_it_is_readable) {
  auto const blue = hex("#0b5cad");
  EXPECT_EQ(light_palette(blue).rail, blue);
  EXPECT_EQ(light_palette(blue).header, blue);
  auto const yellow = hex("#ffcc00");
  EXPECT_EQ(light_palette(yellow).header, yellow);
  EXPECT_EQ(dark_palette(yellow).rail, yellow);
}

TEST(shop_palettes, keep_the_hue_of_a_color_that_they_change) {
  auto const rail = light_palette(hex("#ffff00")).rail;
  EXPECT_NEAR(rail.red, rail.green, 2);
  EXPECT_LT(rail.blue, rail.green / 2);
}

TEST(srgb_colors, are_read_as_people_type_them) {
  for (auto const* const typed : {"#ffcc00", "FFCC00", " #Fc0 ", "＃ＦＦＣＣ００"}) {
    EXPECT_EQ(hex(typed).text(), "#ffcc00") << typed;
  }
  for (auto const* const typed : {"", "#", "red", "#ffcc0", "#ffcc0080", "#fff;}"}) {
    EXPECT_FALSE(srgb_color::parse(typed)) << typed;
  }
}

}  // namespace
}  // namespace chepiao
