#include <charconv>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "identity/accounts/session_book.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/v1/credential_sizes.h"
#include "server/v1/session_routes.h"
#include "server/v1/session_text.h"

namespace chepiao::api::v1 {
namespace {

constexpr std::size_t kTokenBytesMax = 256;

struct session_wish {
  credentials shown;
  bool renewed = false;
};

result<session_wish> read_session(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"username", "password", "code", "renewable"}));
  auto const username = TRY(fields.text("username", kUsernameBytesMax));
  auto const password = TRY(fields.text("password", kPasswordBytesMax));
  auto const code =
      fields.has("code") ? TRY(fields.text("code", kCodeBytesMax)) : std::string_view{};
  auto const renewed = fields.has("renewable") && TRY(fields.flag("renewable"));
  return session_wish{.shown = {.username = std::string{username},
                                .password = std::string{password},
                                .code = std::string{code}},
                      .renewed = renewed};
}

result<std::string> refresh_token_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"refresh_token"}));
  return std::string{TRY(fields.text("refresh_token", kTokenBytesMax))};
}

void append_session(std::string& out, session_view const& each, bool is_this) {
  out += "{\"session_id\":\"";
  append_hex(out, std::to_underlying(each.id));
  out += "\",\"device\":";
  append_quoted(out, each.from.device);
  out += ",\"address\":";
  append_quoted(out, each.from.peer);
  out += ",\"opened_at\":";
  append_time(out, each.opened_at, seconds{0});
  out += ",\"used_at\":";
  append_time(out, each.used_at, seconds{0});
  out += ",\"ends_at\":";
  append_time(out, each.ends_at, seconds{0});
  out += ",\"current\":";
  out += json_bool(is_this);
  out += '}';
}

http::response list_of(std::vector<session_view> const& all, session_id asking) {
  auto out = std::string{"{\"sessions\":["};
  for (auto const& each : all) {
    out += out.back() == '[' ? "" : ",";
    append_session(out, each, each.id == asking);
  }
  out += "]}";
  return private_json(200, std::move(out));
}

result<session_id> session_named_in(http::request const& request) {
  constexpr auto kDigits = std::size_t{16};
  auto const& text = request.captures.at(0);
  auto id = std::uint64_t{0};
  auto const [end, failed] = std::from_chars(text.data(), text.data() + text.size(), id, 16);
  if (text.size() != kDigits || failed != std::errc{} || end != text.data() + text.size()) {
    return refuse(refusal_code::unknown_session);
  }
  return session_id{id};
}

}  // namespace

void sign_in::operator()(http::request request, reply_to reply) const {
  auto asked = read_session(request);
  if (!asked) {
    return reply->respond(refused(asked.error()));
  }
  people.sign_in(std::move(asked->shown), visitor_of(request), asked->renewed,
                 [&guard = guard, reply = std::move(reply)](result<session> const& opened) {
                   if (opened) {
                     guard.signed_in(opened->account);
                   }
                   reply->respond(told_session(opened));
                 });
}

void refresh_session::operator()(http::request request, reply_to reply) const {
  auto const token = refresh_token_in(request);
  if (!token) {
    return reply->respond(refused(token.error()));
  }
  people.sessions().refresh(*token, visitor_of(request),
                            [reply = std::move(reply)](result<session> const& opened) {
                              reply->respond(told_session(opened));
                            });
}

void list_sessions::operator()(http::request request, reply_to reply) const {
  auto const asking = session_of(people, request);
  if (!asking) {
    return reply->respond(refused(asking.error()));
  }
  respond_from(readers, urgency::order_read, std::move(reply), [&people = people, who = *asking] {
    return list_of(people.sessions().of(who.account), who.session);
  });
}

void sign_out::operator()(http::request request, reply_to reply) const {
  auto const asking = session_of(people, request);
  if (!asking) {
    return reply->respond(refused(asking.error()));
  }
  people.sessions().end(
      asking->account, asking->session, [reply = std::move(reply)](result<void> const& done) {
        // Ended by somebody else meanwhile: that was the wish.
        auto const is_over = done || done.error().code == refusal_code::unknown_session;
        reply->respond(is_over ? no_content() : refused(done.error()));
      });
}

void end_session::operator()(http::request request, reply_to reply) const {
  auto const asking = session_of(people, request);
  if (!asking) {
    return reply->respond(refused(asking.error()));
  }
  auto const which = session_named_in(request);
  if (!which) {
    return reply->respond(refused(which.error()));
  }
  people.sessions().end(asking->account, *which,
                        [reply = std::move(reply)](result<void> const& done) {
                          reply->respond(done ? no_content() : refused(done.error()));
                        });
}

void end_other_sessions::operator()(http::request request, reply_to reply) const {
  auto const asking = session_of(people, request);
  if (!asking) {
    return reply->respond(refused(asking.error()));
  }
  people.sessions().end_others(asking->account, asking->session,
                               [reply = std::move(reply)](result<void> const& done) {
                                 reply->respond(done ? no_content() : refused(done.error()));
                               });
}

}  // namespace chepiao::api::v1
