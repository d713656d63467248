#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "back_office/shop/shop_content.h"
#include "contract/schemas/ShopAppearance.h"
#include "contract/schemas/ShopPage.h"

// The shop's content as the API shows it.

namespace chepiao::api::console {

// A strong ETag of the text, with its quotes.
std::string shop_content_tag(std::string_view text);
std::string shop_image_url(std::string_view name, shop_image const&);

// Both have an `etag`, which a change names in If-Match.
contract::ShopAppearance shop_appearance_json(shop_appearance const&);
std::optional<contract::ShopPage> shop_page_json(shop_content const&, std::string_view slug);

}  // namespace chepiao::api::console
