#pragma once

#include <string>
#include <string_view>

namespace chepiao {

// The text as it stands in XML and HTML, between tags and in attributes with double quotes.
std::string markup_text(std::string_view);

}  // namespace chepiao
