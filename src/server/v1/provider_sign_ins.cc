#include <cstddef>
#include <memory>
#include <string>
#include <utility>

#include "contract/accounts.h"
#include "identity/accounts/linked_accounts.h"
#include "identity/oidc/sign_on.h"
#include "server/common/caller.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/account_fields.h"
#include "server/v1/endpoints.h"
#include "server/v1/session_json.h"

namespace chepiao::api::v1 {
namespace {

// No standard limits a code, and Entra's run to several kilobytes.
constexpr auto kProviderCodeMax = std::size_t{12'288};

vouched person_of(oidc::settings const& with, oidc::claims who) {
  auto out = vouched{.issuer = with.issuer,
                     .subject = std::move(who.subject),
                     .username = std::move(who.username),
                     .email = std::move(who.email)};
  for (auto const& group : who.groups) {
    if (auto const role = with.roles.find(group); role != with.roles.end()) {
      out.roles.push_back(role->second);
    }
  }
  return out;
}

result<contract::ProviderSession> provider_session_json(linked_session const& linked) {
  auto const opened = session_json(linked.opened);
  return contract::ProviderSession{.token = opened.token,
                                   .expires_at = opened.expires_at,
                                   .refresh_token = opened.refresh_token,
                                   .username = linked.username};
}

async_result<contract::ProviderSignIn> begin_provider_sign_in(
    std::shared_ptr<oidc::sign_on> const& provider) {
  if (provider == nullptr) return refuse(refusal_code::unknown_sign_in);
  return async_result<oidc::sign_on::beginning>::from(
             [&](auto done) { provider->begin(std::move(done)); })
      .then([](oidc::sign_on::beginning const& begun) -> result<contract::ProviderSignIn> {
        return contract::ProviderSignIn{.url = begun.url, .secret = begun.secret};
      });
}

async_result<contract::ProviderSession> finish_provider_sign_in(
    request_context const& c,
    std::shared_ptr<oidc::sign_on> const& provider,
    result<contract::ProviderReturn> const& input) {
  if (provider == nullptr) return refuse(refusal_code::unknown_sign_in);
  auto const body = TRY(input);
  auto code = std::string{};
  if (!body.error) code = TRY(dependent_text(body.code, "code", kProviderCodeMax));
  if (!body.secret) return refuse(refusal_code::invalid_field, "secret");
  auto const returned = oidc::sign_on::return_ticket{
      .state = body.state, .code = code, .secret = *body.secret, .error = body.error.value_or("")};
  return async_result<oidc::claims>::from(
             [&](auto done) { provider->finish(returned, std::move(done)); })
      .then([&c, settings = provider->with()](oidc::claims const& who) {
        return async_result<linked_session>::from([&](auto done) {
          c.accounts.sign_in(person_of(settings, who), visitor_of(c.request), settings.may_sign_up,
                             std::move(done));
        });
      })
      .then(provider_session_json);
}

}  // namespace

void add_provider_sign_in_endpoints(endpoint_table& table,
                                    live_value<std::shared_ptr<oidc::sign_on>> const& provider) {
  table.add<op::beginProviderSignIn>(
      [provider](request_context const&) { return begin_provider_sign_in(provider.get()); });
  table.add<op::finishProviderSignIn>(
      [provider](request_context const& c, result<contract::ProviderReturn> const& input) {
        return finish_provider_sign_in(c, provider.get(), input);
      });
}

}  // namespace chepiao::api::v1
