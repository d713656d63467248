#include <string>
#include <utility>

#include "contract/accounts.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/phone_accounts.h"
#include "identity/accounts/phone_number.h"
#include "notify/outbox/outbox.h"
#include "server/common/caller.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/middleware/abuse_filter.h"
#include "server/v1/contact_address.h"
#include "server/v1/endpoints.h"
#include "server/v1/session_json.h"

// Codes by text message, and the accounts that sign in with them.

namespace chepiao::api::v1 {
namespace {

// Every number gets one, so the response does not show who has an account.
async_result<contract::SentSmsCode> send_sms_code(request_context const& c,
                                                  contract::SmsCodeRequest const& body) {
  auto const number = TRY(textable_phone(c, body.phone));
  auto const request = TRY(sms_request_for(c, number));
  auto const issue = [&](auto done) { c.accounts.phones().issue_code(request, std::move(done)); };
  return async_result<std::string>::from(issue)
      .then([&c, number, in = passenger_language(body.language)](std::string const& code) {
        auto const message =
            outbound::letter{.to = number,
                             .in = in,
                             .kind = outbound::letter_kind::sms_code,
                             // A new code replaces one that still waits.
                             .facts = {{"code", code},
                                       {"minutes", std::to_string(kSmsCodeLifetime.count())},
                                       {outbound::kTopicFact, "code"},
                                       {outbound::kNewsFact, "code"}}};
        return async_result<void>::from(
            [&](auto done) { c.outbox->post(message, std::move(done)); });
      })
      .then([&c, number]() -> result<contract::SentSmsCode> {
        return contract::SentSmsCode{.phone = number,
                                     .expires_at = {c.time.now() + kSmsCodeLifetime, seconds{0}},
                                     .resend_seconds = kSmsCodeInterval.count()};
      });
}

async_result<contract::ProviderSession> sign_in_by_phone(request_context const& c,
                                                         contract::PhoneSignIn const& body) {
  auto const request = phone_accounts::sign_in_request{
      .proof = {.number = TRY(normal_phone(body.phone)), .code = body.sms_code},
      .second_factor = body.code.value_or(""),
      .speaks = passenger_language(body.language),
      .from = visitor_of(c.request),
      .creates_account = body.new_account};
  auto const start = [&](auto done) { c.accounts.phones().sign_in(request, std::move(done)); };
  return async_result<phone_session>::from(start).then(
      [&c](phone_session const& made) -> result<contract::ProviderSession> {
        if (made.is_new_account) c.abuse.signed_up(made.opened.account);
        c.abuse.signed_in(made.opened.account);
        auto const opened = session_json(made.opened);
        return contract::ProviderSession{.token = opened.token,
                                         .expires_at = opened.expires_at,
                                         .refresh_token = opened.refresh_token,
                                         .username = made.username};
      });
}

// The new number's code is checked first, so that a typo in it does not use up the old number's.
async_result<void> change_sign_in_phone(request_context const& c,
                                        contract::SignInPhoneChange const& body) {
  auto const current = TRY(session_of(c.accounts, c.request));
  auto const proof = phone_proof{.number = TRY(normal_phone(body.phone)), .code = body.sms_code};
  return async_result<void>::from(
             [&](auto done) { c.accounts.phones().check_code(proof, false, std::move(done)); })
      .then([&c, password = body.password] {
        return async_result<void>::from([&](auto done) {
          c.accounts.accounts().check_password(c.caller, password, visitor_of(c.request),
                                               std::move(done));
        });
      })
      .then([&c, current, proof] {
        return async_result<void>::from(
            [&](auto done) { c.accounts.phones().link_number(current, proof, std::move(done)); });
      });
}

}  // namespace

void add_phone_sign_in_endpoints(endpoint_table& table) {
  table.add<op::sendSmsCode>(send_sms_code);
  table.add<op::signInByPhone>(sign_in_by_phone);
  table.add<op::changeSignInPhone>(change_sign_in_phone);
}

}  // namespace chepiao::api::v1
