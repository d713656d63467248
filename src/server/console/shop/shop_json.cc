#include "server/console/shop/shop_json.h"

#include <optional>
#include <string>
#include <string_view>

#include <fmt/format.h>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"
#include "server/contract/writer.h"

namespace chepiao::api::console {
namespace {

// The tag is that of the other members.
auto with_shop_tag(auto body) {
  auto members = boost::json::parse(contract::to_json(body));
  members.as_object().erase("etag");
  body.etag = shop_content_tag(boost::json::serialize(members));
  return body;
}

}  // namespace

std::string shop_content_tag(std::string_view text) {
  return fmt::format("\"{}\"", to_hex(first_half(sha256_of(bytes_of(text)))));
}

std::string shop_image_url(std::string_view name, shop_image const& image) {
  return fmt::format("/api/v1/shop/images/{}?v={}", name, image.digest);
}

contract::ShopAppearance shop_appearance_json(shop_appearance const& appearance) {
  auto const image = [&](std::string_view name) -> std::optional<contract::ShopImage> {
    auto const found = appearance.images.find(name);
    if (found == appearance.images.end()) return std::nullopt;
    auto const& header = found->second.header;
    return contract::ShopImage{shop_image_url(name, found->second), header.width, header.height};
  };
  return with_shop_tag(
      contract::ShopAppearance{.color = appearance.color.transform(&srgb_color::text),
                               .images = {.icon_192 = image("icon_192"),
                                          .icon_512 = image("icon_512"),
                                          .icon_maskable = image("icon_maskable"),
                                          .logo = image("logo")},
                               .etag = {}});
}

std::optional<contract::ShopPage> shop_page_json(shop_content const& content,
                                                 std::string_view slug) {
  auto const found = content.pages.find(slug);
  if (found == content.pages.end()) return std::nullopt;
  auto const& page = *found->second;
  return with_shop_tag(contract::ShopPage{.slug = slug,
                                          .order = page.sort_order,
                                          .title = {.zh = page.title_zh, .en = page.title_en},
                                          .text = {.zh = page.text_zh, .en = page.text_en},
                                          .updated_at = contract::timestamp::utc(page.updated_at),
                                          .etag = {}});
}

}  // namespace chepiao::api::console
