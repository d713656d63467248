#include "server/endpoint/testers.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>

#include <fmt/format.h>
#include <boost/url/parse.hpp>

#include "identity/accounts/access_control.h"
#include "identity/accounts/identity.h"
#include "platform/ip/address_kind.h"
#include "server/common/signed_digits.h"

namespace chepiao::api {
namespace {

constexpr auto kPreviewSubject = std::string_view{"shop preview"};
constexpr auto kPreviewDigits = std::size_t{12};

bool is_valid_preview(request_context const& c, std::string_view token) {
  auto const digits = digits_in(c.accounts.signature(), kPreviewSubject, token, kPreviewDigits);
  if (!digits) return false;
  auto expires_ms = std::int64_t{0};
  std::from_chars(digits->data(), digits->data() + digits->size(), expires_ms, 16);
  return c.time.now() < instant{milliseconds{expires_ms}};
}

bool is_loopback_url(std::string_view text) {
  auto const url = boost::urls::parse_uri(text);
  return url && outbound::is_loopback_host(url->host_address());
}

// A proxy that nobody declared still gives itself away by its headers or by the page's address.
bool is_direct_local_call(request_context const& c) {
  constexpr auto kProxyHeaders =
      std::to_array<std::string_view>({"forwarded", "via", "x-forwarded-for", "x-real-ip"});
  auto const& request = c.request;
  auto const host = request.header("host");
  auto const origin = request.header("origin");
  return !c.version.facts.is_behind_proxy && outbound::is_loopback_host(request.peer) &&
         std::ranges::none_of(kProxyHeaders,
                              [&](auto name) { return request.header(name).has_value(); }) &&
         (!host || is_loopback_url(fmt::format("http://{}", *host))) &&
         (!origin || is_loopback_url(*origin));
}

}  // namespace

std::string preview_token(keyed_hash const& key, instant expires_at) {
  auto const digits = fmt::format("{:0{}x}", expires_at.time_since_epoch().count(), kPreviewDigits);
  return signed_digits(key, kPreviewSubject, digits);
}

bool is_tester(request_context const& c, std::string_view preview) {
  return is_direct_local_call(c) || c.accounts.access().book()->is_staff(c.caller) ||
         is_valid_preview(c, preview);
}

}  // namespace chepiao::api
