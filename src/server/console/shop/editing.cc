#include <algorithm>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "back_office/shop/shop_store.h"
#include "contract/shop.h"
#include "planning/catalog_drafts/field_reader.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "server/console/catalog/catalog_requests.h"
#include "server/console/endpoints.h"
#include "server/console/shop/shop_json.h"
#include "server/endpoint/endpoint_table.h"

// The operator's changes to the shop's appearance and pages.

namespace chepiao::api::console {
namespace {

constexpr auto kSlugBytesMax = std::size_t{64};
constexpr auto kSortOrderMax = 9999;

draft_result<shop_image> read_image(field_reader const& in, shop_image_kind const& kind) {
  auto const* const text = in.object().at(kind.name).if_string();
  auto const bytes = text != nullptr ? from_base64_lenient(*text) : std::nullopt;
  if (!bytes) {
    return in.fail(kind.name, "must be a file in Base64", "应为 Base64 编码的文件");
  }
  if (bytes->size() > kShopImageBytesMax) {
    return in.fail(kind.name, fmt::format("must be at most {} KB", kShopImageBytesMax / 1000),
                   fmt::format("不能超过 {} KB", kShopImageBytesMax / 1000));
  }
  auto image = shop_image::of(std::string{chars_of(*bytes)});
  if (!image) {
    return in.fail(kind.name, "must be a PNG, JPEG or WebP image", "应为 PNG、JPEG 或 WebP 图片");
  }
  auto const [format, width, height] = image->header;
  if (std::max(width, height) > kShopLogoSideMax) {
    return in.fail(kind.name,
                   fmt::format("must be at most {} pixels wide and high", kShopLogoSideMax),
                   fmt::format("的宽和高不能超过 {} 像素", kShopLogoSideMax));
  }
  // Browsers do not install an app with a JPEG icon.
  if (kind.side > 0 &&
      (width != kind.side || height != kind.side || format == image_format::jpeg)) {
    return in.fail(kind.name,
                   fmt::format("must be a PNG or WebP image of {0} × {0} pixels", kind.side),
                   fmt::format("应为 {0} × {0} 像素的 PNG 或 WebP 图片", kind.side));
  }
  return *std::move(image);
}

// Empty when it is absent or blank.
draft_result<std::string> read_markdown(field_reader const& in, std::string_view name) {
  auto const* const value = in.find(name);
  if (value == nullptr) {
    return {};
  }
  if (!value->is_string() || value->get_string().size() > kShopTextBytesMax) {
    return in.fail(name, fmt::format("must be a text of at most {} bytes", kShopTextBytesMax),
                   fmt::format("应为不超过 {} 字节的文本", kShopTextBytesMax));
  }
  return std::string{trim_end(value->get_string(), " \t\r\n")};
}

draft_result<srgb_color> read_shop_color(std::string_view text) {
  auto const color = srgb_color::parse(text);
  if (!color) {
    return reject_field("color", "The colour must be a hex value, such as #0b5cad",
                        "颜色应为十六进制色值，如 #0b5cad");
  }
  return *color;
}

// A member that is absent keeps its value, and null restores the default.
draft_result<void> apply_appearance_body(boost::json::object const& body,
                                         shop_appearance& appearance) {
  auto const in = field_reader{body};
  TRY(in.only({"color", "images"}));
  if (in.has("color")) {
    auto const typed = TRY(in.text("color"));
    appearance.color = TRY(read_shop_color(typed));
  } else if (body.contains("color")) {
    appearance.color.reset();
  }
  if (!in.has("images")) {
    if (body.contains("images")) {
      appearance.images.clear();
    }
    return {};
  }
  auto const images = TRY(in.nested("images"));
  TRY(images.only({"logo", "icon_192", "icon_512", "icon_maskable"}));
  for (auto const& kind : kShopImageKinds) {
    if (images.has(kind.name)) {
      appearance.images.insert_or_assign(std::string{kind.name}, TRY(read_image(images, kind)));
    } else if (images.object().contains(kind.name)) {
      appearance.images.erase(std::string{kind.name});
    }
  }
  return {};
}

draft_result<void> check_page_slug(std::string_view slug) {
  if (slug.size() > kSlugBytesMax ||
      slug.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string_view::npos) {
    return reject_field("slug",
                        "The address must be at most 64 lower-case letters, digits and hyphens",
                        "页面地址只能包含小写字母、数字和连字符，最多 64 个字符");
  }
  return {};
}

draft_result<shop_page> read_page_body(boost::json::object const& body, instant now) {
  auto const in = field_reader{body};
  TRY(in.only({"title", "text", "order"}));
  auto const title = TRY(in.nested("title"));
  auto const text = TRY(in.nested("text"));
  TRY(title.only({"zh", "en"}));
  TRY(text.only({"zh", "en"}));
  auto page = shop_page{};
  page.sort_order = TRY(in.number("order", 0, kSortOrderMax, 0));
  page.title_zh = TRY(title.text("zh", kShopTitleBytesMax));
  page.title_en = TRY(title.text("en", kShopTitleBytesMax));
  page.text_zh = TRY(read_markdown(text, "zh"));
  page.text_en = TRY(read_markdown(text, "en"));
  page.updated_at = now;
  if (page.text_zh.empty() && page.text_en.empty()) {
    return reject_field("text", "Write the page in at least one language",
                        "请至少填写一种语言的正文");
  }
  if (!page.text_zh.empty() && page.title_zh.empty()) {
    return reject_field("title.zh", "The Chinese text needs a title", "请填写中文标题");
  }
  if (!page.text_en.empty() && page.title_en.empty()) {
    return reject_field("title.en", "The English text needs a title", "请填写英文标题");
  }
  return page;
}

draft_result<void> check_help_page_count(shop_content const& content) {
  auto const count = std::ranges::count_if(
      content.pages, [](auto const& page) { return !is_legal_page(page.first); });
  if (std::cmp_greater(count, kHelpPagesMax)) {
    return reject_field(
        "slug", fmt::format("A shop has at most {} help pages; delete one first", kHelpPagesMax),
        fmt::format("帮助页面最多 {} 个，请先删除一个", kHelpPagesMax));
  }
  return {};
}

// The content afterwards. If `edit` refuses, nothing has changed.
draft_result<std::shared_ptr<shop_content const>> change_shop(
    request_context const& c, std::function<draft_result<void>(shop_content&)> const& edit) {
  auto edited = draft_result<void>{};
  auto changed = c.shop.change([&](shop_content& content) {
    edited = edit(content);
    return edited.has_value();
  });
  TRY(edited);
  return changed;
}

draft_result<with_headers<contract::ShopAppearance>> change_shop_appearance(
    request_context const& c, boost::json::object const& body) {
  auto const edit = [&](shop_content& content) -> draft_result<void> {
    TRY(precondition_of(c).check(shop_appearance_json(content.appearance).etag));
    return apply_appearance_body(body, content.appearance);
  };
  auto const out = shop_appearance_json(TRY(change_shop(c, edit))->appearance);
  return with_headers<contract::ShopAppearance>{out, {{"ETag", out.etag}}};
}

draft_result<void> check_shop_page_tag(request_context const& c, shop_content const& content) {
  auto const page = shop_page_json(content, c.path());
  return precondition_of(c).check(page ? std::string_view{page->etag} : "");
}

draft_result<with_headers<contract::ShopPage>> put_shop_page(
    request_context const& c, result<boost::json::object> const& input) {
  TRY(check_page_slug(c.path()));
  auto const body = TRY(input);
  auto const page = std::make_shared<shop_page const>(TRY(read_page_body(body, c.time.now())));
  auto const edit = [&](shop_content& content) -> draft_result<void> {
    TRY(check_shop_page_tag(c, content));
    content.pages.insert_or_assign(c.path(), page);
    return check_help_page_count(content);
  };
  auto const out = shop_page_json(*TRY(change_shop(c, edit)), c.path()).value();
  return with_headers<contract::ShopPage>{out, {{"ETag", out.etag}}};
}

draft_result<void> delete_shop_page(request_context const& c) {
  auto const edit = [&](shop_content& content) -> draft_result<void> {
    if (!content.pages.contains(c.path())) return refuse(refusal_code::not_found);
    TRY(check_shop_page_tag(c, content));
    content.pages.erase(c.path());
    return {};
  };
  TRY(change_shop(c, edit));
  return {};
}

draft_result<contract::ShopPalette> preview_shop_palette(
    request_context const&, contract::PreviewShopPaletteQuery const& query) {
  auto const brand = query.color ? TRY(read_shop_color(*query.color)) : kDefaultShopColor;
  auto const tokens = [](shop_palette const& colors) {
    return contract::ShopColorTokens{.rail = colors.rail.text(),
                                     .rail_deep = colors.rail_deep.text(),
                                     .rail_soft = colors.rail_soft.text(),
                                     .header = colors.header.text(),
                                     .on_header = colors.on_header.text()};
  };
  return contract::ShopPalette{.color = brand.text(),
                               .light = tokens(light_palette(brand)),
                               .dark = tokens(dark_palette(brand))};
}

std::string shop_appearance_snapshot(request_context const& c) {
  return contract::to_json(shop_appearance_json(c.shop.current()->appearance));
}

std::string shop_page_snapshot(request_context const& c) {
  auto const page = shop_page_json(*c.shop.current(), c.path());
  return page ? contract::to_json(*page) : "";
}

}  // namespace

void add_shop_editing_endpoints(endpoint_table& table) {
  table.add<op::changeShopAppearance>(change_shop_appearance, {shop_appearance_snapshot});
  table.add<op::previewShopPalette>(preview_shop_palette);
  table.add<op::putShopPage>(put_shop_page, {shop_page_snapshot});
  table.add<op::deleteShopPage>(delete_shop_page, {shop_page_snapshot});
}

}  // namespace chepiao::api::console
