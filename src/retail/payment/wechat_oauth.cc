#include "retail/payment/wechat_oauth.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include <fmt/format.h>

#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "platform/text/form.h"
#include "platform/text/hex.h"
#include "platform/text/json_members.h"
#include "retail/payment/troubles.h"

namespace chepiao::payment {
namespace {

// Invalid, used, expired.
constexpr auto kBadCodeErrors = std::to_array<std::int64_t>({40'029, 40'163, 42'003});
// Busy, over the minute's quota.
constexpr auto kTemporaryOauthErrors = std::to_array<std::int64_t>({-1, 45'011});

// WeChat reports errors with the status 200.
std::expected<std::optional<std::string>, trouble> openid_in(outbound::answer const& answer) {
  auto const body = parse_object(answer.body).value_or(boost::json::object{});
  if (auto const openid = string_at(body, "openid"); answer.status == 200 && !openid.empty()) {
    return std::string{openid};
  }
  auto const error = int64_at(body, "errcode");
  if (!error) {
    return silence(
        fmt::format("WeChat's authorization answered {} without an openid", answer.status));
  }
  if (std::ranges::count(kBadCodeErrors, *error) > 0) return std::nullopt;
  auto const text = fmt::format("errcode {} {}", *error, string_at(body, "errmsg"));
  return std::ranges::count(kTemporaryOauthErrors, *error) > 0 ? silence(text) : refusal_of(text);
}

}  // namespace

authorization_request wechat_authorization(wechat_settings const& settings,
                                           payment_id payment,
                                           std::string_view return_page) {
  auto const id = to_text(payment);
  auto const state = to_hex(hmac_sha256(bytes_of(settings.app_secret), bytes_of("state " + id)));
  // WeChat accepts the parameters only in this order.
  auto const query = to_form({{"appid", settings.app_id},
                              {"redirect_uri", fmt::format("{}?payment={}", return_page, id)},
                              {"response_type", "code"},
                              {"scope", "snsapi_base"},
                              {"state", state}});
  return {.url = settings.authorize_url + "?" + query + "#wechat_redirect", .state = state};
}

void fetch_wechat_openid(wechat_settings const& settings,
                         outbound::caller& caller,
                         std::string_view code,
                         told<std::optional<std::string>> done) {
  // WeChat documents no other place for the secret than the query. No outgoing URL is logged.
  auto const query = to_form({{"appid", settings.app_id},
                              {"secret", settings.app_secret},
                              {"code", std::string{code}},
                              {"grant_type", "authorization_code"}});
  caller.send({.url = settings.token_url + "?" + query},
              [done = std::move(done)](
                  std::expected<outbound::answer, outbound::no_answer> answer) mutable {
                if (!answer) return done(silence(answer.error()));
                done(openid_in(*answer));
              });
}

}  // namespace chepiao::payment
