#include "server/v1/promo_claim.h"

#include <utility>

#include "platform/text/ascii.h"
#include "platform/text/half_width.h"

namespace chepiao::api::v1 {

std::string normalized_promo_code(std::string_view typed) {
  auto code = upper_case(half_width(typed));
  std::erase_if(code, [](char c) { return kWhitespace.contains(c); });
  return code;
}

result<std::optional<std::string>> read_promo_code(boost::json::object const& body) {
  constexpr auto kTypedBytesMax = std::size_t{256};
  auto const* const value = body.if_contains("promo_code");
  if (value == nullptr) {
    return std::nullopt;
  }
  auto const* const typed = value->if_string();
  if (typed == nullptr || typed->size() > kTypedBytesMax) {
    return refuse(refusal_code::invalid_field, "promo_code");
  }
  auto code = normalized_promo_code(*typed);
  return code.empty() ? std::nullopt : std::optional{std::move(code)};
}

}  // namespace chepiao::api::v1
