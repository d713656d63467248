#pragma once

#include <string_view>

#include <boost/json/object.hpp>

#include "back_office/shop/shop_content.h"

// Readers of the requests that change the shop. They throw draft_error invalid_field.

namespace chepiao::api {

srgb_color read_shop_color(std::string_view text);

// A member that is absent keeps its value, and null restores the default.
void apply_appearance_body(boost::json::object const& body, shop_appearance&);

void check_page_slug(std::string_view slug);
shop_page read_page_body(boost::json::object const& body, instant now);

}  // namespace chepiao::api
