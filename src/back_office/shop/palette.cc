#include "back_office/shop/palette.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

constexpr auto kWhiteText = srgb_color{0xFF, 0xFF, 0xFF};
constexpr auto kBlackText = srgb_color{0x11, 0x11, 0x11};

// Limits of relative luminance. They give 4.5:1 on any light surface down to 0.79, on any dark one
// up to 0.04, and for `rail_deep` on the yellow stripe.
constexpr auto kLightRailMax = 0.135;
constexpr auto kLightRailDeepMax = 0.06;
constexpr auto kDarkRailMin = 0.37;
constexpr auto kDarkRailDeepMin = 0.58;
constexpr auto kDarkHeaderMax = 0.045;
// A header between these two is darkened, because neither text colour reads well on it.
constexpr auto kWhiteTextHeaderMax = 0.18;
constexpr auto kBlackTextHeaderMin = 0.3;

// Oklab separates lightness from hue (the direction of a and b) and chroma (their length).
struct oklab_color {
  double lightness = 0;
  double a = 0;
  double b = 0;
};

double decode_gamma(std::uint8_t channel) {
  auto const value = channel / 255.0;
  return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
}

std::uint8_t encode_gamma(double linear) {
  auto const value =
      linear <= 0.0031308 ? linear * 12.92 : 1.055 * std::pow(linear, 1 / 2.4) - 0.055;
  return static_cast<std::uint8_t>(std::lround(std::clamp(value, 0.0, 1.0) * 255));
}

double luminance(srgb_color color) {
  return 0.2126 * decode_gamma(color.red) + 0.7152 * decode_gamma(color.green) +
         0.0722 * decode_gamma(color.blue);
}

oklab_color to_oklab(srgb_color color) {
  auto const red = decode_gamma(color.red);
  auto const green = decode_gamma(color.green);
  auto const blue = decode_gamma(color.blue);
  auto const l = std::cbrt(0.4122214708 * red + 0.5363325363 * green + 0.0514459929 * blue);
  auto const m = std::cbrt(0.2119034982 * red + 0.6806995451 * green + 0.1073969566 * blue);
  auto const s = std::cbrt(0.0883024619 * red + 0.2817188376 * green + 0.6299787005 * blue);
  return {0.2104542553 * l + 0.7936177850 * m - 0.0040720468 * s,
          1.9779984951 * l - 2.4285922050 * m + 0.4505937099 * s,
          0.0259040371 * l + 0.7827717662 * m - 0.8086757660 * s};
}

std::array<double, 3> to_linear_rgb(oklab_color color) {
  auto const l = std::pow(color.lightness + 0.3963377774 * color.a + 0.2158037573 * color.b, 3);
  auto const m = std::pow(color.lightness - 0.1055613458 * color.a - 0.0638541728 * color.b, 3);
  auto const s = std::pow(color.lightness - 0.0894841775 * color.a - 1.2914855480 * color.b, 3);
  return {4.0767416621 * l - 3.3077115913 * m + 0.2309699292 * s,
          -1.2684380046 * l + 2.6097574011 * m - 0.3413193965 * s,
          -0.0041960863 * l - 0.7034186147 * m + 1.7076147010 * s};
}

// The colour's hue at that lightness, with as much of its chroma as the limit and sRGB allow.
srgb_color shade(oklab_color color, double lightness, double chroma_max = 1) {
  constexpr auto kSteps = 50;
  auto const chroma = std::hypot(color.a, color.b);
  auto const most = chroma > chroma_max ? chroma_max / chroma : 1.0;
  auto const is_in_gamut = [](double channel) { return channel >= -0.001 && channel <= 1.001; };
  auto linear = std::array<double, 3>{};
  for (auto step = kSteps; step >= 0; --step) {
    auto const share = most * step / kSteps;
    linear = to_linear_rgb({std::clamp(lightness, 0.0, 1.0), color.a * share, color.b * share});
    if (std::ranges::all_of(linear, is_in_gamut)) {
      break;
    }
  }
  return {encode_gamma(linear[0]), encode_gamma(linear[1]), encode_gamma(linear[2])};
}

// The nearest shade whose luminance is within the limits. Black and white end the search.
srgb_color with_luminance(srgb_color color, double min, double max) {
  constexpr auto kStep = 0.005;
  auto const start = to_oklab(color);
  auto lightness = start.lightness;
  while (luminance(color) > max) {
    lightness -= kStep;
    color = shade(start, lightness);
  }
  while (luminance(color) < min) {
    lightness += kStep;
    color = shade(start, lightness);
  }
  return color;
}

srgb_color darkened(srgb_color color, double luminance_max) {
  return with_luminance(color, 0, luminance_max);
}

srgb_color lightened(srgb_color color, double luminance_min) {
  return with_luminance(color, luminance_min, 1.1);
}

}  // namespace

std::optional<srgb_color> srgb_color::parse(std::string_view text) {
  auto const typed = half_width(text);
  auto digits = trim(typed, " \t");
  digits.remove_prefix(digits.starts_with('#') ? 1 : 0);
  auto const full = digits.size() == 3
                        ? fmt::format("{0}{0}{1}{1}{2}{2}", digits[0], digits[1], digits[2])
                        : std::string{digits};
  auto bytes = std::array<std::byte, 3>{};
  if (!from_hex(full, bytes)) {
    return std::nullopt;
  }
  return srgb_color{std::to_integer<std::uint8_t>(bytes[0]),
                    std::to_integer<std::uint8_t>(bytes[1]),
                    std::to_integer<std::uint8_t>(bytes[2])};
}

std::string srgb_color::text() const {
  return fmt::format("#{:02x}{:02x}{:02x}", red, green, blue);
}

shop_palette light_palette(srgb_color brand) {
  auto const rail = darkened(brand, kLightRailMax);
  auto const is_bright = luminance(brand) >= kBlackTextHeaderMin;
  return {.rail = rail,
          .rail_deep = darkened(rail, std::min(kLightRailDeepMax, luminance(rail) / 2)),
          .rail_soft = shade(to_oklab(brand), 0.95, 0.02),
          .header = is_bright ? brand : darkened(brand, kWhiteTextHeaderMax),
          .on_header = is_bright ? kBlackText : kWhiteText};
}

shop_palette dark_palette(srgb_color brand) {
  auto const rail = lightened(brand, kDarkRailMin);
  auto const header = to_oklab(darkened(brand, kDarkHeaderMax));
  return {.rail = rail,
          .rail_deep = lightened(rail, kDarkRailDeepMin),
          .rail_soft = shade(to_oklab(brand), 0.3, 0.04),
          .header = shade(header, header.lightness, 0.1),
          .on_header = kWhiteText};
}

}  // namespace chepiao
