#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "contract/accounts.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/personal_text.h"
#include "identity/accounts/reach.h"
#include "identity/accounts/second_factors.h"
#include "notify/outbox/outbox.h"
#include "platform/render/qr_code.h"
#include "server/common/caller.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/account_fields.h"
#include "server/v1/endpoints.h"

// An account's profile and credentials: password, email address and second factor.

namespace chepiao::api::v1 {
namespace {

constexpr auto kOwnPasswordBytesMax = std::size_t{1024};
constexpr auto kEmailReceiptBytesMax = std::size_t{64};
constexpr auto kEmailCodeBytesMax = std::size_t{16};
constexpr int kFactorCodeSide = 240;

result<contract::Me> get_me(request_context const& c) {
  auto const found = c.accounts.accounts().profile_of(c.caller);
  if (!found) return refuse(refusal_code::unauthenticated);
  auto const channel = [&](outbound::message_subject about) {
    auto const me = reach_of(c.accounts, c.outbox, c.caller, about);
    return name_of(me.is_reached() ? me.by : reach_channel::shop);
  };
  return contract::Me{.account_id = to_hex_id(c.caller),
                      .username = found->username,
                      .email = found->email,
                      .email_confirmed = found->is_email_confirmed,
                      .reached_by = channel(outbound::message_subject::booking),
                      .watch_reached_by = channel(outbound::message_subject::watch_search),
                      .language = language_code(found->speaks),
                      .second_factor = c.accounts.factors().has(c.caller),
                      .common_password = c.accounts.customers().has_common_password(c.caller),
                      .created_at = {found->created_at, seconds{0}},
                      .sign_in_phone = contract::unless_empty(found->phone)};
}

async_result<contract::Me> change_me(request_context const& c, contract::MeChange const& body) {
  auto const start = [&](auto done) {
    c.accounts.accounts().set_language(c.caller, passenger_language(body.language),
                                       std::move(done));
  };
  return async_result<void>::from(start).then(
      [&c] { return c.run_on(pool_name::readers, [&c] { return get_me(c); }); });
}

async_result<void> check_own_password(request_context const& c, std::string const& password) {
  return async_result<void>::from([&](auto done) {
    c.accounts.accounts().check_password(c.caller, password, visitor_of(c.request),
                                         std::move(done));
  });
}

async_result<void> change_password(request_context const& c, contract::PasswordChange const& body) {
  auto const current = TRY(session_of(c.accounts, c.request));
  auto const password = std::string{TRY(personal_text(body.password, "password"))};
  return async_result<void>::from([&](auto done) {
    c.accounts.accounts().change_password(current, body.old_password, password,
                                          visitor_of(c.request), std::move(done));
  });
}

result<contract::Receipt> email_receipt_json(letter_receipt const& sent) {
  return contract::Receipt{.receipt = sent.id, .expires_at = {sent.expires_at, seconds{0}}};
}

// A link's token, or a receipt and the code.
result<letter_proof> email_proof_of(auto const& body) {
  auto proof = letter_proof{.token = body.token.value_or(""), .id = {}, .code = {}};
  if (!body.token) {
    proof.id = TRY(dependent_text(body.receipt, "receipt", kEmailReceiptBytesMax));
    proof.code = TRY(dependent_text(body.code, "code", kEmailCodeBytesMax));
  }
  return proof;
}

async_result<contract::Receipt> request_password_reset(request_context const& c,
                                                       contract::Recovery const& body) {
  auto const start = [&](auto done) {
    c.accounts.accounts().ask_recovery(body.account, visitor_of(c.request), std::move(done));
  };
  return async_result<letter_receipt>::from(start).then(email_receipt_json);
}

async_result<void> reset_password(request_context const& c, contract::PasswordReset const& body) {
  auto const proof = TRY(email_proof_of(body));
  auto const password = std::string{TRY(personal_text(body.password, "password"))};
  return async_result<void>::from([&](auto done) {
    c.accounts.accounts().recover(proof, password, visitor_of(c.request), std::move(done));
  });
}

// An empty address means the account's current one.
async_result<contract::Receipt> send_verification_email(request_context const& c,
                                                        std::string const& address) {
  auto const start = [&](auto done) {
    c.accounts.accounts().ask_confirmation(c.caller, address, std::move(done));
  };
  return async_result<letter_receipt>::from(start).then(email_receipt_json);
}

async_result<contract::Receipt> request_email_verification(request_context const& c,
                                                           contract::EmailWish const& body) {
  if (!body.email) return send_verification_email(c, "");
  auto const address = std::string{TRY(personal_text(body.email, "email"))};
  auto const password = TRY(dependent_text(body.password, "password", kOwnPasswordBytesMax));
  return check_own_password(c, password).then([&c, address] {
    return send_verification_email(c, address);
  });
}

async_result<void> verify_email(request_context const& c, contract::LetterProof const& body) {
  auto const proof = TRY(email_proof_of(body));
  return async_result<void>::from(
      [&](auto done) { c.accounts.accounts().confirm_email(proof, std::move(done)); });
}

result<contract::FactorSecret> generate_factor_secret(request_context const& c) {
  auto const secret = c.accounts.factors().new_secret();
  auto const uri = totp_uri(secret, c.version.facts.operator_name,
                            c.accounts.username_of(c.caller).value_or(""));
  return contract::FactorSecret{
      .secret = to_base32(secret), .uri = uri, .qr_svg = qr_svg(uri, kFactorCodeSide)};
}

async_result<contract::RecoveryCodes> enrol_factor(request_context const& c,
                                                   contract::FactorEnrolment const& body) {
  auto const current = TRY(session_of(c.accounts, c.request));
  auto const secret = read_totp_secret(body.secret);
  if (!secret) return refuse(refusal_code::invalid_field, "secret");
  auto const enrolment = second_factors::enrolment{
      .secret = *secret, .code = body.code, .present = body.present_code.value_or("")};
  return check_own_password(c, body.password)
      .then([&c, current, enrolment] {
        return async_result<std::vector<std::string>>::from(
            [&](auto done) { c.accounts.factors().enrol(current, enrolment, std::move(done)); });
      })
      .then([](std::vector<std::string> const& codes) -> result<contract::RecoveryCodes> {
        return contract::RecoveryCodes{.recovery_codes = contract::list_of(codes)};
      });
}

async_result<void> remove_factor(request_context const& c, contract::FactorRemoval const& body) {
  return check_own_password(c, body.password).then([&c, code = body.code] {
    return async_result<void>::from(
        [&](auto done) { c.accounts.factors().remove(c.caller, code, std::move(done)); });
  });
}

}  // namespace

void add_own_account_endpoints(endpoint_table& table) {
  table.add<op::getMe>(get_me);
  table.add<op::changeMe>(change_me);
  table.add<op::changePassword>(change_password);
  table.add<op::askRecovery>(request_password_reset);
  table.add<op::resetPassword>(reset_password);
  table.add<op::askConfirmation>(request_email_verification);
  table.add<op::confirmEmail>(verify_email);
  table.add<op::drawFactorSecret>(generate_factor_secret);
  table.add<op::enrolFactor>(enrol_factor);
  table.add<op::removeFactor>(remove_factor);
}

}  // namespace chepiao::api::v1
