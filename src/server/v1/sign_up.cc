#include <string>
#include <string_view>
#include <utility>

#include <boost/json/parse.hpp>

#include "contract/accounts.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/personal_text.h"
#include "server/common/account_keys.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/middleware/abuse_filter.h"
#include "server/v1/account_fields.h"
#include "server/v1/endpoints.h"

// Signing up, and the challenges and device IDs that keep bots from it.

namespace chepiao::api::v1 {
namespace {

using created_account = with_headers<contract::Account>;

created_account sign_up_response(account_id account, std::string const& username, bool is_replay) {
  auto out = created_account{{.account_id = to_hex_id(account), .username = username}};
  if (is_replay) out.headers = {{"Idempotency-Replayed", "true"}};
  return out;
}

// A sign-up whose idempotency key has been claimed.
struct pending_sign_up {
  request_context const& c;
  account_keys& keys;
  std::string_view key;
  new_account account;

  created_account succeed(account_id id, bool is_replay) const {
    keys.finish(key, account.username, id);
    return sign_up_response(id, account.username, is_replay);
  }
  result<created_account> fail(refusal const& why) const {
    keys.forget(key);
    return std::unexpected{why};
  }
};

// The name is taken. If the password is that account's too, this repeats a request from before a
// restart, and gets the same response.
void replay_sign_up(pending_sign_up const& pending, auto const& done) {
  auto& accounts = pending.c.accounts;
  accounts.sign_in(pending.account.username, pending.account.password, pending.c.request.peer,
                   [&accounts, pending, done](result<session> const& opened) {
                     if (!opened) return done(pending.fail(refusal_code::username_taken));
                     done(pending.succeed(opened->account, true));
                     accounts.sign_out(opened->token, [](result<void> const&) {});
                   });
}

void submit_sign_up(pending_sign_up const& pending, auto const& done) {
  auto& accounts = pending.c.accounts;
  accounts.create_account(pending.account, pending.c.request.peer,
                          [&accounts, pending, done](result<account_id> const& created) {
                            if (created) {
                              pending.c.abuse.signed_up(*created);
                              done(pending.succeed(*created, false));
                              accounts.accounts().welcome(*created);
                            } else if (created.error().code == refusal_code::username_taken &&
                                       !pending.keys.created_here(pending.account.username)) {
                              replay_sign_up(pending, done);
                            } else {
                              done(pending.fail(created.error()));
                            }
                          });
}

async_result<created_account> sign_up(request_context const& c,
                                      account_keys& keys,
                                      result<contract::NewAccount> const& input) {
  auto const key = TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  auto account = new_account{};
  account.username = TRY(personal_text(body.username, "username"));
  account.password = TRY(personal_text(body.password, "password"));
  account.email = TRY(personal_text(body.email, "email"));
  account.speaks = passenger_language(body.language);
  auto const content = TRY(body_meaning(c));
  auto const earlier = TRY(keys.begin(key, content));
  if (earlier) return sign_up_response(*earlier, account.username, true);
  return async_result<created_account>::from(
      [&](auto const& done) { submit_sign_up({c, keys, key, account}, done); });
}

async_result<contract::Challenge> issue_challenge(request_context const& c,
                                                  contract::NewChallenge const& body) {
  return async_result<challenge_desk::issued>::from(
             [&](auto done) { c.abuse.challenge(c.request, body.kind, std::move(done)); })
      .then([](challenge_desk::issued const& issued) -> result<contract::Challenge> {
        return contract::Challenge{.token = issued.token,
                                   .kind = issued.kind,
                                   .expires_at = {issued.expires_at, seconds{0}},
                                   .puzzle = boost::json::parse(issued.puzzle).as_object()};
      });
}

result<contract::NameDeviceResult> issue_device_id(request_context const& c) {
  return contract::NameDeviceResult{.device_id = c.abuse.new_device()};
}

}  // namespace

void add_sign_up_endpoints(endpoint_table& table, account_keys& keys) {
  table.add<op::createAccount>(
      [&keys](request_context const& c, result<contract::NewAccount> const& input) {
        return sign_up(c, keys, input);
      });
  table.add<op::askForChallenge>(issue_challenge);
  table.add<op::nameDevice>(issue_device_id);
}

}  // namespace chepiao::api::v1
