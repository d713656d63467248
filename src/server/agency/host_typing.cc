#include "server/agency/host_typing.h"

#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/service/outcome.h"
#include "server/agency/terminal_call.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kKeyMax = std::size_t{128};

result<host::typed> read(http::request const& request, host::workplace at) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"text", "idempotencyKey"}));
  auto const text = TRY(fields.text("text", host::kTextMax));
  auto out = host::typed{.at = std::move(at), .text = std::string{text}};
  if (fields.has("idempotencyKey")) {
    out.key = TRY(fields.text("idempotencyKey", kKeyMax));
  }
  return out;
}

boost::json::object json_of(host::screen const& shown) {
  return {{"text", shown.text},
          {"page", shown.page},
          {"pages", shown.pages},
          {"code", shown.code},
          {"data", result_in(shown.data)}};
}

}  // namespace

void type_as_terminal::operator()(http::request const& request,
                                  std::unique_ptr<http::responder> reply) const {
  auto const call = terminal_call::begin(all, request, std::move(reply));
  if (!call) {
    return;
  }
  auto typed = read(request, {.user = typist_of(call->id()), .terminal = "AGENT"});
  if (!typed) {
    return call->refuse(typed.error());
  }
  all.host_sessions.type(*std::move(typed), [call](host::screen const& shown) {
    call->answer({.data = json_of(shown)});
  });
}

void type_as_user::operator()(http::request const& request,
                              std::unique_ptr<http::responder> reply) const {
  auto const who = account_of(all.with.people, request);
  if (!who || is_terminal(*who)) {
    return reply->respond(refused(who ? refusal{refusal_code::not_allowed} : who.error()));
  }
  auto typed = read(request, {.user = *who, .terminal = request.captures.at(0)});
  if (!typed) {
    return reply->respond(refused(typed.error()));
  }
  all.host_sessions.type(*std::move(typed), [reply = std::move(reply)](host::screen const& shown) {
    reply->respond(private_json(200, boost::json::serialize(json_of(shown))));
  });
}

}  // namespace chepiao::api::cloud
