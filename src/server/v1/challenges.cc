#include <string>
#include <utility>

#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/json_body.h"
#include "server/middleware/abuse_filter.h"
#include "server/v1/session_routes.h"

// What people show that they are there with, and the name by which their device is known.

namespace chepiao::api::v1 {
namespace {

constexpr auto kKindBytesMax = std::size_t{16};

result<std::string> read_kind(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"kind"}));
  return std::string{TRY(fields.text("kind", kKindBytesMax))};
}

http::response told(challenge_desk::issued const& c) {
  auto out = std::string{"{\"token\":"};
  append_quoted(out, c.token);
  out += ",\"kind\":";
  append_quoted(out, c.kind);
  out += ",\"expires_at\":";
  append_time(out, c.expires_at, seconds{0});
  out += ",\"puzzle\":" + c.puzzle + "}";
  return private_json(201, std::move(out));
}

}  // namespace

void ask_for_challenge::operator()(http::request const& request, reply_to reply) const {
  auto const kind = read_kind(request);
  if (!kind) {
    return reply->respond(refused(kind.error()));
  }
  guard.challenge(request, *kind, [reply = std::move(reply)](result<challenge_desk::issued> made) {
    reply->respond(made ? told(*made) : refused(made.error()));
  });
}

void name_device::operator()(http::request const&, reply_to reply) const {
  reply->respond(private_json(201, "{\"device_id\":\"" + guard.new_device() + "\"}"));
}

}  // namespace chepiao::api::v1
