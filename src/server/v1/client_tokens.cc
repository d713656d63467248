#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "identity/accounts/api_clients.h"
#include "identity/accounts/customer_refusals.h"
#include "platform/http_server/target.h"
#include "platform/text/base64url.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/v1/session_routes.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kGrant = std::string_view{"client_credentials"};
constexpr auto kFormType = std::string_view{"application/x-www-form-urlencoded"};

struct client_credentials {
  std::string name;
  std::string secret;
};

// "Basic bmFtZTpzZWNyZXQ=". Neither part has characters that RFC 6749 would have escaped.
std::optional<client_credentials> in_header(std::string_view value) {
  constexpr auto kScheme = std::string_view{"Basic "};
  if (!value.starts_with(kScheme)) {
    return std::nullopt;
  }
  auto text = std::string{value.substr(kScheme.size())};
  text.erase(std::ranges::find(text, '='), text.end());
  std::ranges::replace(text, '+', '-');
  std::ranges::replace(text, '/', '_');
  auto pair = std::string{};
  for (auto const each : from_base64url(text).value_or(std::vector<std::byte>{})) {
    pair += static_cast<char>(each);
  }
  auto const colon = pair.find(':');
  return colon == std::string::npos
             ? std::nullopt
             : std::optional{client_credentials{.name = pair.substr(0, colon),
                                                .secret = pair.substr(colon + 1)}};
}

// Each field once; nothing else counts.
result<std::string> field(std::vector<std::pair<std::string, std::string>> const& form,
                          std::string_view name) {
  auto const is_meant = [&](auto const& each) { return each.first == name; };
  if (std::ranges::count_if(form, is_meant) != 1) {
    return refuse(refusal_code::invalid_field, std::string{name});
  }
  return std::ranges::find_if(form, is_meant)->second;
}

result<client_credentials> read_credentials(http::request const& request) {
  if (!request.header("content-type").value_or("").starts_with(kFormType)) {
    return refuse(refusal_code::unsupported_media_type);
  }
  auto const form = TRY(http::parse_form(request.body));
  if (TRY(field(form, "grant_type")) != kGrant) {
    return refuse(refusal_code::invalid_field, "grant_type");
  }
  if (auto const header = request.header("authorization")) {
    auto const known = in_header(*header);
    return known ? result<client_credentials>{*known} : refuse(refusal_code::wrong_credentials);
  }
  return client_credentials{.name = TRY(field(form, "client_id")),
                            .secret = TRY(field(form, "client_secret"))};
}

}  // namespace

outcome issue_client_token::operator()(http::request const& request) const {
  auto const who = TRY(read_credentials(request));
  auto const token = TRY(people.clients().token_for(who.name, who.secret));
  if (!people.account_of(token.text)) return refuse(refusal_code::account_disabled);
  auto out = std::string{"{\"access_token\":"};
  append_quoted(out, token.text);
  out += ",\"token_type\":\"Bearer\",\"expires_in\":";
  append_number(out, token.lasts.count());
  return private_json(200, out + '}');
}

}  // namespace chepiao::api::v1
