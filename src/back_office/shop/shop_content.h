#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "back_office/shop/palette.h"
#include "platform/base/instant.h"
#include "platform/text/image_header.h"

// What the operator sets of the shop: its colour, images and pages, with their limits.

namespace chepiao {

// All four fit, as Base64, into a request of 1 MiB.
inline constexpr auto kShopImageBytesMax = std::size_t{180'000};
inline constexpr auto kShopLogoSideMax = std::uint32_t{2048};
inline constexpr auto kShopTitleBytesMax = std::size_t{240};
inline constexpr auto kShopTextBytesMax = std::size_t{100'000};
inline constexpr auto kHelpPagesMax = std::size_t{50};

struct shop_image_kind {
  std::string_view name;
  std::uint32_t side = 0;  // of a square app icon, in pixels; 0 for the logo
  bool is_maskable = false;
};

inline constexpr auto kShopImageKinds = std::to_array<shop_image_kind>(
    {{"logo"}, {"icon_192", 192}, {"icon_512", 512}, {"icon_maskable", 512, true}});

inline constexpr auto kTermsSlug = std::string_view{"terms"};

// All pages but these two are help pages.
constexpr bool is_legal_page(std::string_view slug) {
  return slug == kTermsSlug || slug == "privacy-notice";
}

struct shop_image {
  image_header header{};
  std::shared_ptr<std::string const> file;
  std::string digest;  // hex

  // Nothing unless the file is a PNG, JPEG or WebP image.
  static std::optional<shop_image> of(std::string file);
};

struct shop_appearance {
  std::optional<srgb_color> color;
  std::map<std::string, shop_image, std::less<>> images;  // by the name of their kind
};

// At least one language has both a title and a text.
struct shop_page {
  std::int64_t sort_order = 0;
  std::string title_zh;
  std::string title_en;
  std::string text_zh;  // Markdown
  std::string text_en;
  instant updated_at{};
};

struct shop_content {
  shop_appearance appearance;
  std::map<std::string, std::shared_ptr<shop_page const>, std::less<>> pages;  // by slug
  std::uint32_t terms_version = 0;  // of the terms among them, set by the store; 0: none
};

}  // namespace chepiao
