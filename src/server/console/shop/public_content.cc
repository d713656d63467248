#include <algorithm>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include "back_office/records/back_office_db.h"
#include "back_office/shop/shop_store.h"
#include "back_office/shop/terms_versions.h"
#include "contract/schemas/Shop.h"
#include "contract/shop.h"
#include "platform/i18n/operator_translations.h"
#include "platform/i18n/operator_wording.h"
#include "platform/text/scan.h"
#include "server/console/endpoints.h"
#include "server/console/shop/shop_json.h"
#include "server/endpoint/endpoint_table.h"

// What anybody reads of the shop's content: also its style sheet and web app manifest.

namespace chepiao::api::console {
namespace {

constexpr auto kPaperColor = "#f6f4ee";  // the page's ground in web/src/styles/theme.css

std::string_view media_type_of(image_format format) {
  return format == image_format::png    ? "image/png"
         : format == image_format::jpeg ? "image/jpeg"
                                        : "image/webp";
}

// Caches revalidate it each time, so a change shows at the next page load.
http::response shop_response(request_context const& c,
                             std::string_view content_type,
                             std::string body) {
  auto const tag = shop_content_tag(body);
  auto out = tagged_answer(c.request, tag, std::make_shared<std::string const>(std::move(body)));
  out.content_type = content_type;
  return out;
}

result<http::response> get_shop(request_context const& c) {
  auto const content = c.shop.current();
  auto out = contract::Shop{c.schedule.name, shop_appearance_json(content->appearance), {}};
  for (auto const& [slug, page] : content->pages) {
    out.pages.push_back({.slug = slug,
                         .order = page->sort_order,
                         .title = {.zh = page->title_zh, .en = page->title_en},
                         .updated_at = contract::timestamp::utc(page->updated_at)});
  }
  std::ranges::stable_sort(out.pages, {}, &contract::ShopPageSummary::order);
  return shop_response(c, "application/json", contract::to_json(out));
}

std::string css_declarations(shop_palette const& colors) {
  return fmt::format(
      "--color-rail:{};--color-rail-deep:{};--color-rail-soft:{};--color-header:{};"
      "--color-on-header:{};",
      colors.rail.text(), colors.rail_deep.text(), colors.rail_soft.text(), colors.header.text(),
      colors.on_header.text());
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

result<http::response> get_shop_theme(request_context const& c) {
  return shop_response(c, "text/css; charset=utf-8", theme_css(c.shop.current()->appearance));
}

boost::json::object manifest_icon(shop_image_kind const& kind, shop_appearance const& appearance) {
  auto const own = appearance.images.find(kind.name);
  auto const is_own = own != appearance.images.end();
  return {{"src", is_own ? shop_image_url(kind.name, own->second)
                         : fmt::format("/icons/{}.png", kind.name)},
          {"sizes", fmt::format("{0}x{0}", kind.side)},
          {"type", media_type_of(is_own ? own->second.header.format : image_format::png)},
          {"purpose", kind.is_maskable ? "maskable" : "any"}};
}

boost::json::object web_manifest_json(std::string_view operator_name,
                                      shop_appearance const& appearance) {
  auto icons = boost::json::array{};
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

result<http::response> get_web_manifest(request_context const& c) {
  auto const body = web_manifest_json(translated(c.schedule.name, default_language()),
                                      c.shop.current()->appearance);
  return shop_response(c, "application/manifest+json", boost::json::serialize(body));
}

result<http::response> get_shop_page(request_context const& c,
                                     contract::GetShopPageQuery const& query) {
  auto page = shop_page_json(*c.shop.current(), c.path());
  if (!page) return refuse(refusal_code::not_found);
  if (auto const in = parse_language(query.lang.value_or(""))) {
    page->translation = translation_of(source_text(page->text.zh, page->text.en), *in);
    if (page->translation) return shop_response(c, "application/json", contract::to_json(*page));
  }
  return tagged_answer(c.request, page->etag,
                       std::make_shared<std::string const>(contract::to_json(*page)));
}

result<contract::TermsVersion> get_terms_version(request_context const& c) {
  auto const version = parse_integer<std::uint32_t>(c.path()).value_or(0);
  auto const terms = c.records.read([&](sql::connection& db) { return find_terms(db, version); });
  if (!terms) return refuse(refusal_code::not_found);
  return contract::TermsVersion{.version = version,
                                .title = {.zh = terms->title_zh, .en = terms->title_en},
                                .text = {.zh = terms->text_zh, .en = terms->text_en},
                                .published_at = contract::timestamp::utc(terms->updated_at)};
}

result<http::response> get_shop_image(request_context const& c,
                                      contract::GetShopImageQuery const& query) {
  auto const content = c.shop.current();
  auto const found = content->appearance.images.find(c.path());
  if (found == content->appearance.images.end()) return refuse(refusal_code::not_found);
  auto const& stored = found->second;
  auto out = tagged_answer(c.request, fmt::format("\"{}\"", stored.digest), stored.file);
  out.content_type = media_type_of(stored.header.format);
  if (query.v == stored.digest) {
    replace_headers(out, {{"Cache-Control", "public, max-age=31536000, immutable"}});
  }
  return out;
}

}  // namespace

void add_shop_endpoints(endpoint_table& table) {
  table.add<op::getShop>(get_shop);
  table.add<op::getShopTheme>(get_shop_theme);
  table.add<op::getWebManifest>(get_web_manifest);
  table.add<op::getShopPage>(get_shop_page);
  table.add<op::getTermsVersion>(get_terms_version);
  table.add<op::getShopImage>(get_shop_image);
}

}  // namespace chepiao::api::console
