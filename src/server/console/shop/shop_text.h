#pragma once

#include <string>
#include <string_view>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "back_office/shop/shop_content.h"

// The shop's content as the API and browsers get it.

namespace chepiao::api {

std::string_view media_type_of(image_format);

// A strong ETag of the text, with its quotes.
std::string content_tag(std::string_view text);

// Both have a member `etag`, which a change names in If-Match.
boost::json::object appearance_json(shop_appearance const&);
boost::json::object shop_page_json(std::string_view slug, shop_page const&);

// Slugs and titles, in the order of the help page.
boost::json::array shop_page_list_json(shop_content const&);

// The colour tokens of both modes, by their names in the style sheet.
boost::json::object palette_json(srgb_color brand);
// Overrides the tokens of the shop's own style sheet. Without a colour it has no rules.
std::string theme_css(shop_appearance const&);
boost::json::object web_manifest_json(std::string_view operator_name, shop_appearance const&);

}  // namespace chepiao::api
