#include "server/console/shop/shop_text.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

namespace chepiao::api {
namespace {

namespace json = boost::json;

constexpr auto kPaperColor = "#f6f4ee";  // the page's ground in web/src/styles/theme.css

json::object with_tag(json::object body) {
  auto const tag = content_tag(json::serialize(body));
  body["etag"] = tag;
  return body;
}

std::string image_url(std::string_view name, shop_image const& image) {
  return fmt::format("/api/v1/shop/images/{}?v={}", name, image.digest);
}

json::object in_both_languages(std::string const& zh, std::string const& en) {
  return {{"zh", zh}, {"en", en}};
}

json::object tokens_json(shop_palette const& palette) {
  return {{"rail", palette.rail.text()},
          {"rail-deep", palette.rail_deep.text()},
          {"rail-soft", palette.rail_soft.text()},
          {"header", palette.header.text()},
          {"on-header", palette.on_header.text()}};
}

std::string css_declarations(shop_palette const& palette) {
  auto out = std::string{};
  for (auto const& token : tokens_json(palette)) {
    out += fmt::format("--color-{}:{};", std::string_view{token.key()},
                       std::string_view{token.value().as_string()});
  }
  return out;
}

json::object manifest_icon(shop_image_kind const& kind, shop_appearance const& appearance) {
  auto const own = appearance.images.find(kind.name);
  auto const is_own = own != appearance.images.end();
  return {
      {"src", is_own ? image_url(kind.name, own->second) : fmt::format("/icons/{}.png", kind.name)},
      {"sizes", fmt::format("{0}x{0}", kind.side)},
      {"type", media_type_of(is_own ? own->second.header.format : image_format::png)},
      {"purpose", kind.is_maskable ? "maskable" : "any"}};
}

}  // namespace

std::string_view media_type_of(image_format format) {
  return format == image_format::png    ? "image/png"
         : format == image_format::jpeg ? "image/jpeg"
                                        : "image/webp";
}

std::string content_tag(std::string_view text) {
  return fmt::format("\"{}\"", to_hex(first_half(sha256_of(bytes_of(text)))));
}

json::object appearance_json(shop_appearance const& appearance) {
  auto images = json::object{};
  for (auto const& [name, image] : appearance.images) {
    images[name] = json::object{{"url", image_url(name, image)},
                                {"width", image.header.width},
                                {"height", image.header.height}};
  }
  return with_tag(
      {{"color", appearance.color ? json::value(appearance.color->text()) : json::value()},
       {"images", std::move(images)}});
}

json::object shop_page_json(std::string_view slug, shop_page const& page) {
  return with_tag({{"slug", slug},
                   {"order", page.sort_order},
                   {"title", in_both_languages(page.title_zh, page.title_en)},
                   {"text", in_both_languages(page.text_zh, page.text_en)},
                   {"updated_at", to_rfc3339_utc(page.updated_at)}});
}

json::array shop_page_list_json(shop_content const& content) {
  auto order = std::vector<std::pair<std::int64_t, std::string_view>>{};
  order.reserve(content.pages.size());
  for (auto const& [slug, page] : content.pages) {
    order.emplace_back(page->sort_order, slug);
  }
  std::ranges::sort(order);
  auto out = json::array{};
  for (auto const& [sort_order, slug] : order) {
    auto const& page = *content.pages.find(slug)->second;
    out.emplace_back(json::object{{"slug", slug},
                                  {"order", sort_order},
                                  {"title", in_both_languages(page.title_zh, page.title_en)},
                                  {"updated_at", to_rfc3339_utc(page.updated_at)}});
  }
  return out;
}

json::object palette_json(srgb_color brand) {
  return {{"color", brand.text()},
          {"light", tokens_json(light_palette(brand))},
          {"dark", tokens_json(dark_palette(brand))}};
}

// These rules win in whatever order the sheets load: the light defaults are in a cascade layer, and
// the dark ones have a weaker selector.
std::string theme_css(shop_appearance const& appearance) {
  if (!appearance.color) {
    return "/* The default colours. */\n";
  }
  return fmt::format(
      "html{{{}--header-stripe:var(--color-rail-deep);--header-mark:var(--color-on-header)}}\n"
      "@media screen{{html.dark{{{}--header-stripe:var(--color-rail)}}}}\n",
      css_declarations(light_palette(*appearance.color)),
      css_declarations(dark_palette(*appearance.color)));
}

json::object web_manifest_json(std::string_view operator_name, shop_appearance const& appearance) {
  auto icons = json::array{};
  for (auto const& kind : kShopImageKinds) {
    if (kind.side > 0) {
      icons.emplace_back(manifest_icon(kind, appearance));
    }
  }
  auto const name = operator_name.empty() ? std::string_view{"chepiao"} : operator_name;
  return {
      {"id", "/"},
      {"name", name},
      {"short_name", name},
      {"start_url", "/"},
      {"scope", "/"},
      {"display", "standalone"},
      {"theme_color", light_palette(appearance.color.value_or(kDefaultShopColor)).header.text()},
      {"background_color", kPaperColor},
      {"icons", std::move(icons)}};
}

}  // namespace chepiao::api
