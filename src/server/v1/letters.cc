#include <string>
#include <utility>

#include "identity/accounts/account_desk.h"
#include "identity/accounts/personal_text.h"
#include "identity/accounts/session_book.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/v1/account_routes.h"
#include "server/v1/credential_sizes.h"

// What is proven by a letter: whose address it is, and who forgot a password.

namespace chepiao::api::v1 {
namespace {

constexpr std::size_t kAddressBytesMax = 1024;  // 254 characters, which may be full-width
constexpr std::size_t kLetterTokenMax = 64;

http::response told(result<letter_receipt> const& receipt) {
  if (!receipt) {
    return refused(receipt.error());
  }
  auto out = std::string{"{\"receipt\":"};
  append_quoted(out, receipt->id);
  out += ",\"expires_at\":";
  append_time(out, receipt->expires_at, seconds{0});
  out += '}';
  return private_json(202, std::move(out));
}

// A link's token, or a receipt and the code.
result<letter_proof> proof_in(json_fields const& fields) {
  if (fields.has("token")) {
    return letter_proof{
        .token = std::string{TRY(fields.text("token", kLetterTokenMax))}, .id = {}, .code = {}};
  }
  return letter_proof{.token = {},
                      .id = std::string{TRY(fields.text("receipt", kLetterTokenMax))},
                      .code = std::string{TRY(fields.text("code", kCodeBytesMax))}};
}

struct recovery {
  letter_proof proof;
  std::string password;
};

result<recovery> recovery_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"token", "receipt", "code", "password"}));
  auto proof = TRY(proof_in(fields));
  return recovery{.proof = std::move(proof),
                  .password = std::string{TRY(personal_text(fields, "password"))}};
}

result<letter_proof> confirmation_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"token", "receipt", "code"}));
  return proof_in(fields);
}

result<std::string> forgetful_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"account"}));
  return std::string{TRY(fields.text("account", kAddressBytesMax))};
}

// Both empty: a letter to the address that is known.
struct address_wish {
  std::string email;
  std::string password;
};

result<address_wish> address_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_optional_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"email", "password"}));
  if (!fields.has("email")) {
    return address_wish{};
  }
  return address_wish{.email = std::string{TRY(personal_text(fields, "email"))},
                      .password = std::string{TRY(fields.text("password", kPasswordBytesMax))}};
}

}  // namespace

void ask_recovery::operator()(http::request request, reply_to reply) const {
  auto who = forgetful_in(request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  people.accounts().ask_recovery(*std::move(who), visitor_of(request),
                                 [reply = std::move(reply)](result<letter_receipt> const& sent) {
                                   reply->respond(told(sent));
                                 });
}

void recover_password::operator()(http::request request, reply_to reply) const {
  auto asked = recovery_in(request);
  if (!asked) {
    return reply->respond(refused(asked.error()));
  }
  people.accounts().recover(std::move(asked->proof), std::move(asked->password),
                            visitor_of(request), told_when_done(std::move(reply)));
}

void ask_confirmation::operator()(http::request request, reply_to reply) const {
  auto const who = account_of(people, request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  auto asked = address_in(request);
  if (!asked) {
    return reply->respond(refused(asked.error()));
  }
  auto const is_known = asked->email.empty();
  auto write = [&people = people, who = *who, email = std::move(asked->email),
                reply = std::move(reply)](result<void> const& known) mutable {
    if (!known) {
      return reply->respond(refused(known.error()));
    }
    people.accounts().ask_confirmation(
        who, std::move(email), [reply = std::move(reply)](result<letter_receipt> const& sent) {
          reply->respond(told(sent));
        });
  };
  if (is_known) {
    return write({});
  }
  people.accounts().check_password(*who, std::move(asked->password), visitor_of(request),
                                   std::move(write));
}

void confirm_email::operator()(http::request request, reply_to reply) const {
  auto proof = confirmation_in(request);
  if (!proof) {
    return reply->respond(refused(proof.error()));
  }
  people.accounts().confirm_email(*std::move(proof), told_when_done(std::move(reply)));
}

}  // namespace chepiao::api::v1
