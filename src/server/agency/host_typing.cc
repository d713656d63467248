#include "server/agency/host_typing.h"

#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/service/numbers.h"
#include "agency/service/outcome.h"
#include "server/agency/terminal_call.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kKeyMax = std::size_t{128};

result<host::typed> read(json_fields const& fields, host::workplace at) {
  auto const text = TRY(fields.text("text", host::kTextMax));
  auto out = host::typed{.at = std::move(at), .text = std::string{text}};
  if (fields.has("idempotencyKey")) {
    out.key = TRY(fields.text("idempotencyKey", kKeyMax));
  }
  return out;
}

result<host::typed> read(http::request const& request, host::workplace at) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"text", "idempotencyKey"}));
  return read(fields, std::move(at));
}

struct terminal_command {
  host::typed typed;
  std::optional<agency::lease_id> lease{};  // of the task whose log it belongs in
};

result<terminal_command> read(http::request const& request, agency::terminal_id terminal) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"text", "idempotencyKey", "leaseId"}));
  auto const at = host::workplace{.user = typist_of(terminal), .terminal = "AGENT"};
  auto out = terminal_command{.typed = TRY(read(fields, at))};
  if (fields.has("leaseId")) {
    out.lease = id_in<agency::lease_id>(TRY(fields.text("leaseId", kKeyMax)));
    if (!out.lease) return refuse(refusal_code::invalid_field, "leaseId");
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
  auto command = read(request, call->id());
  if (!command) {
    return call->refuse(command.error());
  }
  auto answer = [&all = all, call, lease = command->lease,
                 text = command->typed.text](host::screen const& shown) {
    // First, so that it is queued before the terminal's report ends the lease.
    all.tasks.tasks().log_host_command(
        call->id(), lease, {.at = all.with.time.now(), .command = text, .screen = shown.text});
    call->answer({.data = json_of(shown)});
  };
  all.host_sessions.type(std::move(command->typed), std::move(answer));
}

void type_as_user::operator()(http::request const& request,
                              std::unique_ptr<http::responder> reply) const {
  auto const who = account_of(all.with.people, request);
  if (!who || is_terminal(*who)) {
    return reply->respond(refused(who ? refusal{refusal_code::not_allowed} : who.error()));
  }
  auto typed = read(request, host::workplace{.user = *who, .terminal = request.captures.at(0)});
  if (!typed) {
    return reply->respond(refused(typed.error()));
  }
  all.host_sessions.type(*std::move(typed), [reply = std::move(reply)](host::screen const& shown) {
    reply->respond(private_json(200, boost::json::serialize(json_of(shown))));
  });
}

}  // namespace chepiao::api::cloud
