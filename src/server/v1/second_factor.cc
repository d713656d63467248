#include <string>
#include <utility>
#include <vector>

#include "identity/accounts/account_desk.h"
#include "identity/accounts/second_factors.h"
#include "platform/render/qr_code.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/v1/account_routes.h"
#include "server/v1/credential_sizes.h"

namespace chepiao::api::v1 {
namespace {

constexpr int kFactorCodeSide = 240;
constexpr std::size_t kSecretBytesMax = 64;

struct enrolment_wish {
  std::string password;
  second_factors::enrolment shown;
};

result<enrolment_wish> enrolment_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"password", "secret", "code", "present_code"}));
  auto const password = TRY(fields.text("password", kPasswordBytesMax));
  auto const secret = read_totp_secret(TRY(fields.text("secret", kSecretBytesMax)));
  if (!secret) {
    return refuse(refusal_code::invalid_field, "secret");
  }
  auto const code = TRY(fields.text("code", kCodeBytesMax));
  auto const present = fields.has("present_code")
                           ? std::string{TRY(fields.text("present_code", kCodeBytesMax))}
                           : std::string{};
  return enrolment_wish{
      .password = std::string{password},
      .shown = {.secret = *secret, .code = std::string{code}, .present = present}};
}

struct removal_wish {
  std::string password;
  std::string code;
};

result<removal_wish> removal_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"password", "code"}));
  return removal_wish{.password = std::string{TRY(fields.text("password", kPasswordBytesMax))},
                      .code = std::string{TRY(fields.text("code", kCodeBytesMax))}};
}

http::response told(result<std::vector<std::string>> const& codes) {
  if (!codes) {
    return refused(codes.error());
  }
  auto out = std::string{"{\"recovery_codes\":["};
  for (auto const& code : *codes) {
    out += out.back() == '[' ? "" : ",";
    append_quoted(out, code);
  }
  out += "]}";
  return private_json(200, std::move(out));
}

http::response drawn(identity const& people, std::string_view issuer, account_id account) {
  auto const secret = people.factors().new_secret();
  auto const uri = totp_uri(secret, issuer, people.username_of(account).value_or(""));
  auto out = std::string{"{\"secret\":"};
  append_quoted(out, to_base32(secret));
  out += ",\"uri\":";
  append_quoted(out, uri);
  out += ",\"qr_svg\":";
  append_quoted(out, qr_svg(uri, kFactorCodeSide));
  out += '}';
  return private_json(200, std::move(out));
}

}  // namespace

void draw_factor_secret::operator()(http::request request, reply_to reply) const {
  auto const who = account_of(people, request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  respond_from(readers, urgency::order_read, std::move(reply),
               [&people = people, &issuer = operator_name, who = *who] {
                 return drawn(people, issuer, who);
               });
}

void enrol_factor::operator()(http::request request, reply_to reply) const {
  auto const asking = session_of(people, request);
  if (!asking) {
    return reply->respond(refused(asking.error()));
  }
  auto asked = enrolment_in(request);
  if (!asked) {
    return reply->respond(refused(asked.error()));
  }
  people.accounts().check_password(
      asking->account, std::move(asked->password), visitor_of(request),
      [&people = people, asking = *asking, shown = std::move(asked->shown),
       reply = std::move(reply)](result<void> const& known) mutable {
        if (!known) {
          return reply->respond(refused(known.error()));
        }
        people.factors().enrol(
            asking, std::move(shown),
            [reply = std::move(reply)](result<std::vector<std::string>> const& codes) {
              reply->respond(told(codes));
            });
      });
}

void remove_factor::operator()(http::request request, reply_to reply) const {
  auto const who = account_of(people, request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  auto asked = removal_in(request);
  if (!asked) {
    return reply->respond(refused(asked.error()));
  }
  people.accounts().check_password(*who, std::move(asked->password), visitor_of(request),
                                   [&people = people, who = *who, code = std::move(asked->code),
                                    reply = std::move(reply)](result<void> const& known) mutable {
                                     if (!known) {
                                       return reply->respond(refused(known.error()));
                                     }
                                     people.factors().remove(who, std::move(code),
                                                             told_when_done(std::move(reply)));
                                   });
}

}  // namespace chepiao::api::v1
