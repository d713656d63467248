#include "server/console/catalog/version_number.h"

#include <charconv>
#include <cstdint>

#include "planning/catalog_versions/refusals.h"

namespace chepiao::api::admin {

result<catalog_version> version_in(http::request const& request, std::size_t capture) {
  auto const& text = request.captures.at(capture);
  auto number = std::uint32_t{0};
  auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || end != text.data() + text.size() || number == 0) {
    return refuse(refusal_code::unknown_version);
  }
  return catalog_version{number};
}

}  // namespace chepiao::api::admin
