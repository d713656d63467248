#include "server/common/logged_request.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "platform/http_server/router.h"
#include "platform/text/scan.h"
#include "server/contract/values.h"

namespace chepiao::api {

std::optional<logged_request> parse_logged_request(std::string_view what) {
  auto const all = contract::operations();
  static auto const kRouter = http::router{contract::list_of(all, [](auto const& each) {
    return http::route{
        .method = std::string{each.method}, .pattern = std::string{each.pattern}, .handle = {}};
  })};
  auto const method = take_field(what, ' ');
  if (!what.starts_with('/')) return std::nullopt;
  auto outcome = kRouter.find(method, what);
  auto* const match = std::get_if<http::router::match>(&outcome);
  if (match == nullptr) return std::nullopt;
  auto const operation = std::ranges::find_if(all, [&](auto const& each) {
    return each.pattern == match->found->pattern && each.method == match->found->method;
  });
  return logged_request{&*operation, std::move(match->captures)};
}

}  // namespace chepiao::api
