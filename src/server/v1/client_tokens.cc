#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "contract/accounts.h"
#include "identity/accounts/api_clients.h"
#include "identity/accounts/customer_refusals.h"
#include "identity/accounts/identity.h"
#include "platform/http_server/target.h"
#include "platform/text/base64url.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/endpoints.h"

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
result<std::string> token_form_field(std::vector<std::pair<std::string, std::string>> const& form,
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
  if (TRY(token_form_field(form, "grant_type")) != kGrant) {
    return refuse(refusal_code::invalid_field, "grant_type");
  }
  if (auto const header = request.header("authorization")) {
    auto const known = in_header(*header);
    return known ? result<client_credentials>{*known} : refuse(refusal_code::wrong_credentials);
  }
  return client_credentials{.name = TRY(token_form_field(form, "client_id")),
                            .secret = TRY(token_form_field(form, "client_secret"))};
}

// RFC 6749, 4.4.
result<contract::ClientToken> issue_client_token(request_context const& c) {
  auto const client = TRY(read_credentials(c.request));
  auto const token = TRY(c.accounts.clients().token_for(client.name, client.secret));
  if (!c.accounts.account_of(token.text)) return refuse(refusal_code::account_disabled);
  return contract::ClientToken{
      .access_token = token.text, .token_type = "Bearer", .expires_in = token.lasts.count()};
}

}  // namespace

void add_client_token_endpoints(endpoint_table& table) {
  table.add<op::issueClientToken>(issue_client_token);
}

}  // namespace chepiao::api::v1
