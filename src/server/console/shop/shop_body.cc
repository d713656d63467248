#include "server/console/shop/shop_body.h"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/field_reader.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"

namespace chepiao::api {
namespace {

constexpr auto kSlugBytesMax = std::size_t{64};
constexpr auto kSortOrderMax = 9999;

shop_image read_image(field_reader const& in, shop_image_kind const& kind) {
  auto const* const text = in.object().at(kind.name).if_string();
  auto const bytes = text != nullptr ? from_base64_lenient(*text) : std::nullopt;
  if (!bytes) {
    in.fail(kind.name, "must be a file in Base64", "应为 Base64 编码的文件");
  }
  if (bytes->size() > kShopImageBytesMax) {
    in.fail(kind.name, fmt::format("must be at most {} KB", kShopImageBytesMax / 1000),
            fmt::format("不能超过 {} KB", kShopImageBytesMax / 1000));
  }
  auto image = shop_image::of(std::string{chars_of(*bytes)});
  if (!image) {
    in.fail(kind.name, "must be a PNG, JPEG or WebP image", "应为 PNG、JPEG 或 WebP 图片");
  }
  auto const [format, width, height] = image->header;
  if (std::max(width, height) > kShopLogoSideMax) {
    in.fail(kind.name, fmt::format("must be at most {} pixels wide and high", kShopLogoSideMax),
            fmt::format("的宽和高不能超过 {} 像素", kShopLogoSideMax));
  }
  // Browsers do not install an app with a JPEG icon.
  if (kind.side > 0 &&
      (width != kind.side || height != kind.side || format == image_format::jpeg)) {
    in.fail(kind.name, fmt::format("must be a PNG or WebP image of {0} × {0} pixels", kind.side),
            fmt::format("应为 {0} × {0} 像素的 PNG 或 WebP 图片", kind.side));
  }
  return *std::move(image);
}

// Empty when it is absent or blank.
std::string read_markdown(field_reader const& in, std::string_view name) {
  auto const* const value = in.find(name);
  if (value == nullptr) {
    return {};
  }
  if (!value->is_string() || value->get_string().size() > kShopTextBytesMax) {
    in.fail(name, fmt::format("must be a text of at most {} bytes", kShopTextBytesMax),
            fmt::format("应为不超过 {} 字节的文本", kShopTextBytesMax));
  }
  return std::string{trim_end(value->get_string(), " \t\r\n")};
}

}  // namespace

srgb_color read_shop_color(std::string_view text) {
  auto const color = srgb_color::parse(text);
  if (!color) {
    reject_field("color", "The colour must be a hex value, such as #0b5cad",
                 "颜色应为十六进制色值，如 #0b5cad");
  }
  return *color;
}

void apply_appearance_body(boost::json::object const& body, shop_appearance& appearance) {
  auto const in = field_reader{body};
  in.only({"color", "images"});
  if (in.has("color")) {
    appearance.color = read_shop_color(in.text("color"));
  } else if (body.contains("color")) {
    appearance.color.reset();
  }
  if (!in.has("images")) {
    if (body.contains("images")) {
      appearance.images.clear();
    }
    return;
  }
  auto const images = in.nested("images");
  images.only({"logo", "icon_192", "icon_512", "icon_maskable"});
  for (auto const& kind : kShopImageKinds) {
    if (images.has(kind.name)) {
      appearance.images.insert_or_assign(std::string{kind.name}, read_image(images, kind));
    } else if (images.object().contains(kind.name)) {
      appearance.images.erase(std::string{kind.name});
    }
  }
}

void check_page_slug(std::string_view slug) {
  if (slug.size() > kSlugBytesMax ||
      slug.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string_view::npos) {
    reject_field("slug", "The address must be at most 64 lower-case letters, digits and hyphens",
                 "页面地址只能包含小写字母、数字和连字符，最多 64 个字符");
  }
}

shop_page read_page_body(boost::json::object const& body, instant now) {
  auto const in = field_reader{body};
  in.only({"title", "text", "order"});
  auto const title = in.nested("title");
  auto const text = in.nested("text");
  title.only({"zh", "en"});
  text.only({"zh", "en"});
  auto page = shop_page{.sort_order = in.number("order", 0, kSortOrderMax, 0),
                        .title_zh = title.text("zh", kShopTitleBytesMax),
                        .title_en = title.text("en", kShopTitleBytesMax),
                        .text_zh = read_markdown(text, "zh"),
                        .text_en = read_markdown(text, "en"),
                        .updated_at = now};
  if (page.text_zh.empty() && page.text_en.empty()) {
    reject_field("text", "Write the page in at least one language", "请至少填写一种语言的正文");
  }
  if (!page.text_zh.empty() && page.title_zh.empty()) {
    reject_field("title.zh", "The Chinese text needs a title", "请填写中文标题");
  }
  if (!page.text_en.empty() && page.title_en.empty()) {
    reject_field("title.en", "The English text needs a title", "请填写英文标题");
  }
  return page;
}

}  // namespace chepiao::api
