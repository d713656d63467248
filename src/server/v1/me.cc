#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "identity/accounts/account_desk.h"
#include "identity/accounts/personal_text.h"
#include "identity/accounts/second_factors.h"
#include "identity/accounts/session_book.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/v1/account_routes.h"
#include "server/v1/credential_sizes.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kLanguages = std::array<std::string_view, 2>{"zh", "en"};

http::response told(identity const& people, account_id account) {
  auto const known = people.accounts().profile_of(account);
  if (!known) {
    return refused(refusal_code::unauthenticated);
  }
  auto out = std::string{"{\"account_id\":\""};
  append_hex(out, std::to_underlying(account));
  out += "\",\"username\":";
  append_quoted(out, known->username);
  out += ",\"email\":";
  append_quoted(out, known->email);
  out += ",\"email_confirmed\":";
  out += json_bool(known->is_email_confirmed);
  out += ",\"language\":";
  append_quoted(out, kLanguages.at(std::to_underlying(known->speaks)));
  out += ",\"second_factor\":";
  out += json_bool(people.factors().has(account));
  out += ",\"created_at\":";
  append_time(out, known->created_at, seconds{0});
  out += '}';
  return private_json(200, std::move(out));
}

result<outbound::language> language_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"language"}));
  auto const name = TRY(fields.text("language", 2));
  if (name == "zh") return outbound::language::zh;
  if (name == "en") return outbound::language::en;
  return refuse(refusal_code::invalid_field, "language");
}

struct passwords {
  std::string old_one;
  std::string new_one;
};

result<passwords> passwords_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"old_password", "password"}));
  return passwords{.old_one = std::string{TRY(fields.text("old_password", kPasswordBytesMax))},
                   .new_one = std::string{TRY(personal_text(fields, "password"))}};
}

}  // namespace

void get_me::operator()(http::request request, reply_to reply) const {
  auto const who = account_of(people, request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  respond_from(readers, urgency::order_read, std::move(reply),
               [&people = people, who = *who] { return told(people, who); });
}

void change_me::operator()(http::request request, reply_to reply) const {
  auto const who = account_of(people, request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  auto const speaks = language_in(request);
  if (!speaks) {
    return reply->respond(refused(speaks.error()));
  }
  people.accounts().set_language(
      *who, *speaks,
      [with = *this, who = *who, reply = std::move(reply)](result<void> const& done) mutable {
        if (!done) {
          return reply->respond(refused(done.error()));
        }
        respond_from(with.readers, urgency::order_read, std::move(reply),
                     [&people = with.people, who] { return told(people, who); });
      });
}

void change_password::operator()(http::request request, reply_to reply) const {
  auto const asking = session_of(people, request);
  if (!asking) {
    return reply->respond(refused(asking.error()));
  }
  auto asked = passwords_in(request);
  if (!asked) {
    return reply->respond(refused(asked.error()));
  }
  people.accounts().change_password(*asking, std::move(asked->old_one), std::move(asked->new_one),
                                    visitor_of(request), told_when_done(std::move(reply)));
}

}  // namespace chepiao::api::v1
