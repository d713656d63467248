#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

// The shop's colours, derived from the operator's one colour. They keep its hue, and change its
// lightness as far as WCAG AA needs on the surfaces of web/src/styles.

namespace chepiao {

struct srgb_color {
  std::uint8_t red = 0;
  std::uint8_t green = 0;
  std::uint8_t blue = 0;

  // "#rrggbb" or "#rgb", in either case, also full-width or without the '#'.
  static std::optional<srgb_color> parse(std::string_view);
  std::string text() const;  // "#rrggbb"
  friend bool operator==(srgb_color, srgb_color) = default;
};

// The header's colour until the operator sets one.
inline constexpr auto kDefaultShopColor = srgb_color{0x17, 0x3F, 0x35};

// The values of the style sheet's tokens in one mode.
struct shop_palette {
  srgb_color rail;       // links and filled buttons
  srgb_color rail_deep;  // stronger than `rail`, for hover and emphasis
  srgb_color rail_soft;  // the ground of what is selected
  srgb_color header;
  srgb_color on_header;
};

shop_palette light_palette(srgb_color brand);
shop_palette dark_palette(srgb_color brand);

}  // namespace chepiao
