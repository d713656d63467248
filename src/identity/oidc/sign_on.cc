#include "identity/oidc/sign_on.h"

#include <algorithm>
#include <chrono>
#include <mutex>
#include <optional>
#include <sstream>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "identity/accounts/refusals.h"
#include "identity/accounts/token.h"
#include "identity/oidc/pending_sign_ins.h"
#include "identity/oidc/provider_errors.h"
#include "identity/oidc/provider_facts.h"
#include "platform/base/guarded_clock.h"
#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/form.h"
#include "platform/text/json_members.h"

namespace chepiao::oidc {
namespace {

constexpr auto kPendingMax = std::size_t{10'000};
constexpr auto kTimeToSignIn = std::chrono::minutes{10};
constexpr auto kFactsLast = std::chrono::hours{1};
// A token signed with a key that we do not know makes us look for new ones, but not each time.
constexpr auto kKeysLastAtLeast = std::chrono::minutes{1};
// A key that the provider has withdrawn is trusted for no longer than this.
constexpr auto kKeysLastAtMost = std::chrono::minutes{10};

template <typename Value>
using on_done = std::move_only_function<void(result<Value>)>;

std::string challenge_of(std::string_view verifier) {
  return to_base64url(sha256{}.update(verifier).finish());
}

std::string token_in(std::string const& body, std::string_view name) {
  auto const object = parse_object(body);
  return std::string{object ? string_at(*object, name) : ""};
}

std::vector<std::string> unadvertised_scopes(std::string const& wanted, provider_facts const& by) {
  auto out = std::vector<std::string>{};
  auto words = std::istringstream{wanted};
  for (auto scope = std::string{}; !by.scopes.empty() && words >> scope;) {
    if (std::ranges::find(by.scopes, scope) == by.scopes.end()) {
      out.push_back(scope);
    }
  }
  return out;
}

}  // namespace

struct sign_on::impl : std::enable_shared_from_this<impl> {
  impl(settings s, outbound::caller& c, clock const& t, rng& r, service_failures& f)
      : with{std::move(s)}, out{c}, time{t}, chance{r}, failures{f} {}

  struct known_keys {
    std::vector<signing_key> keys;
    instant read_at{};
  };

  std::unexpected<refusal> fail(service_failure cause) const {
    failures.record(std::move(cause));
    return refuse(refusal_code::identity_provider_failed);
  }

  struct document {
    std::string_view name;
    std::string url;
    std::string requirement;
  };

  // Gives the body of a 200 that `read` understands.
  template <typename Value, typename Read>
  void fetch(document wanted, Read read, on_done<Value> done) {
    auto request = outbound::call{.url = wanted.url, .headers = {{"Accept", "application/json"}}};
    out.send(std::move(request),
             [self = shared_from_this(), wanted = std::move(wanted), read = std::move(read),
              done = std::move(done)](auto answer) mutable {
               auto value = answer && answer->status == 200 ? read(answer->body) : std::nullopt;
               done(value ? result<Value>{*std::move(value)}
                          : self->fail(document_failure(wanted.name, answer, wanted.requirement)));
             });
  }

  void find_facts(on_done<provider_facts> done) {
    if (auto known = facts_at_hand()) {
      return done(*std::move(known));
    }
    fetch<provider_facts>(
        {.name = "discovery",
         .url = discovery_url(with.issuer),
         .requirement =
             discovery_url(with.issuer) + " must name exactly this issuer, and HTTPS endpoints"},
        [self = shared_from_this()](std::string const& body) {
          auto read = read_facts(body, self->with.issuer);
          if (read) {
            auto const lock = std::lock_guard{self->mutex};
            self->facts = {*read, self->time.now()};
          }
          return read;
        },
        std::move(done));
  }

  std::optional<provider_facts> facts_at_hand() {
    auto const lock = std::lock_guard{mutex};
    auto const is_fresh = facts && time.now() < facts->second + kFactsLast;
    return is_fresh ? std::optional{facts->first} : std::nullopt;
  }

  void find_keys(provider_facts const& from, on_done<known_keys> done) {
    fetch<known_keys>(
        {.name = "keys", .url = from.jwks_uri, .requirement = "jwks_uri must give a JWK set"},
        [self = shared_from_this()](std::string const& body) -> std::optional<known_keys> {
          auto read = read_keys(body);
          if (!read) {
            return std::nullopt;
          }
          auto const lock = std::lock_guard{self->mutex};
          self->keys = {std::move(*read), self->time.now()};
          return self->keys;
        },
        std::move(done));
  }

  known_keys keys_at_hand() {
    auto const lock = std::lock_guard{mutex};
    return time.now() < keys.read_at + kKeysLastAtMost ? keys : known_keys{};
  }

  beginning send_away(provider_facts const& to) {
    auto const state = new_token(chance);
    auto const secret = new_token(chance);
    auto const one = pending_sign_in{.nonce = new_token(chance),
                                     .verifier = new_token(chance),
                                     .browser = sha256{}.update(secret).finish(),
                                     .until = time.now() + kTimeToSignIn};
    auto const query = to_form_skipping_empty({{"response_type", "code"},
                                               {"client_id", with.client_id},
                                               {"redirect_uri", with.redirect_uri},
                                               {"scope", with.scope},
                                               {"state", state},
                                               {"nonce", one.nonce},
                                               {"code_challenge", challenge_of(one.verifier)},
                                               {"code_challenge_method", "S256"}});
    pending.insert(state, one);
    auto const& at = to.authorization_endpoint;
    return {.url = at + (at.find('?') == std::string::npos ? '?' : '&') + query, .secret = secret};
  }

  outbound::call exchange(provider_facts const& with_whom,
                          std::string const& code,
                          std::string const& verifier) const {
    auto const is_in_form = with.authenticates_by == client_auth::as_advertised
                                ? with_whom.wants_secret_in_form
                                : with.authenticates_by == client_auth::secret_post;
    auto const is_basic = !with.client_secret.empty() && !is_in_form;
    auto asked = outbound::call{
        .method = "POST",
        .url = with_whom.token_endpoint,
        .headers = {{"Accept", "application/json"},
                    {"Content-Type", "application/x-www-form-urlencoded"}},
        .body = to_form_skipping_empty(
            {{"grant_type", "authorization_code"},
             {"code", code},
             {"redirect_uri", with.redirect_uri},
             {"code_verifier", verifier},
             {"client_id", is_basic ? std::string_view{} : with.client_id},
             {"client_secret", is_basic ? std::string_view{} : with.client_secret}})};
    if (is_basic) {  // RFC 6749, 2.3.1: escaped first, then in base64
      auto const pair = escaped(with.client_id) + ':' + escaped(with.client_secret);
      asked.headers.emplace_back("Authorization", "Basic " + to_base64(bytes_of(pair)));
    }
    return asked;
  }

  void redeem(pending_sign_in one, std::string const& code, on_done<claims> done) {
    find_facts([self = shared_from_this(), one = std::move(one), code,
                done = std::move(done)](result<provider_facts> found) mutable {
      if (!found) {
        return done(std::unexpected{found.error()});
      }
      auto asked = self->exchange(*found, code, one.verifier);
      self->out.send(std::move(asked), [self, one = std::move(one), from = *std::move(found),
                                        done = std::move(done)](auto answer) mutable {
        if (is_code_refused(answer)) {
          self->failures.record(token_failure(answer));
          return done(refuse(refusal_code::code_invalid));
        }
        auto const token =
            answer && answer->status == 200 ? token_in(answer->body, "id_token") : "";
        if (token.empty()) {
          return done(self->fail(token_failure(answer)));
        }
        self->believe(from, token, one.nonce,
                      [self, url = from.userinfo_endpoint, token,
                       access_token = token_in(answer->body, "access_token"),
                       done = std::move(done)](result<claims> who) mutable {
                        if (!who || url.empty() || access_token.empty() ||
                            !lacks_claims(token, self->expected_with(""))) {
                          return done(std::move(who));
                        }
                        self->complete(*std::move(who), {url, access_token, token},
                                       std::move(done));
                      });
      });
    });
  }

  struct user_info_request {
    std::string url;
    std::string access_token;
    std::string id_token;
  };

  // Without UserInfo the ID token still proves who it is, so the sign-in goes on with fewer claims.
  void complete(claims known, user_info_request asked, on_done<claims> done) {
    auto request = outbound::call{
        .url = asked.url,
        .headers = {{"Accept", "application/json"},
                    {"Authorization", "Bearer " + blank_controls(asked.access_token)}}};
    out.send(std::move(request),
             [self = shared_from_this(), known = std::move(known),
              token = std::move(asked.id_token), done = std::move(done)](auto answer) mutable {
               auto const all = answer && answer->status == 200
                                    ? read_user_info(answer->body, token, self->expected_with(""))
                                    : std::nullopt;
               if (!all) {
                 self->failures.record(document_failure(
                     "userinfo", answer, "it must be unsigned JSON with the sub of the ID token"));
               }
               done(all.value_or(std::move(known)));
             });
  }

  expectation expected_with(std::string const& nonce) const {
    return {.issuer = with.issuer,
            .client_id = with.client_id,
            .nonce = nonce,
            .signed_with = with.signed_with,
            .role_claim = with.role_claim,
            .trust_email = with.trust_email};
  }

  void believe(provider_facts const& from,
               std::string const& token,
               std::string const& nonce,
               on_done<claims> done) {
    auto const known = keys_at_hand();
    auto who = read(token, nonce, known);
    auto const may_be_new =
        !who && who.error() == flaw::unknown_key && time.now() >= known.read_at + kKeysLastAtLeast;
    if (!may_be_new) {
      return done(told(std::move(who)));
    }
    find_keys(from, [self = shared_from_this(), token, nonce,
                     done = std::move(done)](result<known_keys> fresh) mutable {
      done(fresh ? self->told(self->read(token, nonce, *fresh)) : std::unexpected{fresh.error()});
    });
  }

  std::expected<claims, flaw> read(std::string const& token,
                                   std::string const& nonce,
                                   known_keys const& by) const {
    return read_id_token(token, by.keys, expected_with(nonce), sign_in_time(time));
  }

  result<claims> told(std::expected<claims, flaw> who) const {
    if (!who) {
      return fail(id_token_failure(who.error()));
    }
    failures.record_success(kServiceName);
    return *std::move(who);
  }

  void check_keys(provider_facts const& from, on_done<std::vector<std::string>> done) {
    find_keys(from, [self = shared_from_this(), from,
                     done = std::move(done)](result<known_keys> found) mutable {
      if (!found) {
        return done(std::unexpected{found.error()});
      }
      auto const wanted = self->with.signed_with;
      if (std::ranges::find(found->keys, wanted, &signing_key::signs_with) == found->keys.end()) {
        return done(self->fail({.service = kServiceName,
                                .operation = "keys",
                                .reason = failure_reason::configuration,
                                .message = "the provider has no key for signed_with = " +
                                           std::string{text_of(wanted)}}));
      }
      self->check_client(from, std::move(done));
    });
  }

  // A provider that accepts the client refuses an invented code with invalid_grant.
  void check_client(provider_facts const& from, on_done<std::vector<std::string>> done) {
    out.send(exchange(from, new_token(chance), new_token(chance)),
             [self = shared_from_this(), from, done = std::move(done)](auto answer) mutable {
               if (!is_code_refused(answer)) {
                 return done(self->fail(token_failure(answer)));
               }
               done(unadvertised_scopes(self->with.scope, from));
             });
  }

  settings const with;
  outbound::caller& out;
  clock const& time;
  rng& chance;
  service_failures& failures;
  pending_sign_ins pending{kPendingMax};
  std::mutex mutex;
  std::optional<std::pair<provider_facts, instant>> facts;
  known_keys keys;
};

sign_on::sign_on(settings with,
                 outbound::caller& out,
                 clock const& time,
                 rng& chance,
                 service_failures& failures)
    : impl_{std::make_shared<impl>(std::move(with), out, time, chance, failures)} {}

sign_on::~sign_on() = default;

settings const& sign_on::with() const {
  return impl_->with;
}

void sign_on::begin(on_done<beginning> done) {
  impl_->find_facts([self = impl_, done = std::move(done)](result<provider_facts> found) mutable {
    done(found ? result<beginning>{self->send_away(*found)} : std::unexpected{found.error()});
  });
}

void sign_on::finish(return_ticket back, on_done<claims> done) {
  auto one = impl_->pending.take(back.state, impl_->time.now());
  if (!one || !equal_in_constant_time(one->browser, sha256{}.update(back.secret).finish())) {
    return done(refuse(refusal_code::unknown_sign_in));
  }
  if (!back.error.empty()) {
    return done(impl_->fail(authorization_failure(back.error)));
  }
  impl_->redeem(*std::move(one), back.code, std::move(done));
}

void sign_on::check(on_done<std::vector<std::string>> done) {
  impl_->find_facts([self = impl_, done = std::move(done)](result<provider_facts> found) mutable {
    found ? self->check_keys(*found, std::move(done)) : done(std::unexpected{found.error()});
  });
}

}  // namespace chepiao::oidc
