#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "identity/accounts/device_sign_ins.h"
#include "platform/render/qr_code.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/sign_in_code.h"
#include "server/v1/account_routes.h"
#include "server/v1/session_text.h"

// One device asks and shows a code; another one, signed in already, scans it and says yes or no.

namespace chepiao::api::v1 {
namespace {

constexpr int kSignInCodeSide = 240;
constexpr std::size_t kDeviceSecretMax = 64;
constexpr std::size_t kHostBytesMax = 255;

// Where the device that asks found this service, so that the other one finds it, too. It may only
// mislead who sent it.
std::string origin_of(http::request const& request) {
  auto const origin = request.header("origin").value_or("");
  if (origin.starts_with("http") && origin.size() <= kHostBytesMax) {
    return std::string{origin};
  }
  return "http://" + std::string{request.header("host").value_or("").substr(0, kHostBytesMax)};
}

http::response told(http::request const& request, device_sign_ins::asked const& asked) {
  auto const link = origin_of(request) + "/confirm-sign-in#" + asked.id;
  auto out = std::string{"{\"sign_in_id\":"};
  append_quoted(out, asked.id);
  out += ",\"secret\":";
  append_quoted(out, asked.secret);
  out += ",\"number\":";
  append_number(out, asked.number);
  out += ",\"expires_at\":";
  append_time(out, asked.expires_at, seconds{0});
  out += ",\"link\":";
  append_quoted(out, link);
  out += ",\"qr_svg\":";
  append_quoted(out, qr_svg(link, kSignInCodeSide));
  out += '}';
  return private_json(201, std::move(out));
}

http::response told(http::request const& request,
                    device_sign_ins::view const& seen,
                    std::optional<int> number) {
  auto out = std::string{"{\"device\":"};
  append_quoted(out, seen.from.device);
  out += ",\"address\":";
  append_quoted(out, seen.from.peer);
  out += ",\"same_address\":";
  out += json_bool(seen.from.peer == request.peer);
  if (number) {
    out += ",\"number\":";
    append_number(out, *number);
  }
  out += ",\"asked_at\":";
  append_time(out, seen.asked_at, seconds{0});
  out += ",\"expires_at\":";
  append_time(out, seen.expires_at, seconds{0});
  out += '}';
  return private_json(200, std::move(out));
}

result<std::string> secret_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"secret"}));
  return std::string{TRY(fields.text("secret", kDeviceSecretMax))};
}

// Nothing: the answer is no.
result<std::optional<std::int64_t>> number_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"accept", "number"}));
  if (!TRY(fields.flag("accept"))) {
    return std::nullopt;
  }
  return TRY(fields.number("number", 10, 99));
}

}  // namespace

void begin_device_sign_in::operator()(http::request request, reply_to reply) const {
  auto const asked = people.devices().begin(visitor_of(request));
  reply->respond(asked ? told(request, *asked) : refused(asked.error()));
}

void watch_device_sign_in::operator()(http::request request, reply_to reply) const {
  auto const& id = request.captures.at(0);
  if (!people.devices().find(id)) {
    return reply->respond(refused(refusal_code::unknown_sign_in));
  }
  auto stream = reply->stream();
  if (!stream) {
    return;
  }
  auto const is_there = people.devices().watch(id, [stream] {
    stream->send("answered", "{}", "1");
    stream->close();
  });
  if (!is_there) {
    stream->close();
  }
}

void claim_device_sign_in::operator()(http::request request, reply_to reply) const {
  auto const secret = secret_in(request);
  if (!secret) {
    return reply->respond(refused(secret.error()));
  }
  auto const& id = request.captures.at(0);
  people.devices().claim(
      id, *secret,
      [seen = people.devices().is_seen(id),
       reply = std::move(reply)](result<std::optional<session>> const& had) {
        if (had && !*had) {
          return reply->respond(private_json(202, seen ? R"({"answered":false,"seen":true})"
                                                       : R"({"answered":false,"seen":false})"));
        }
        reply->respond(told_session(had ? result<session>{**had} : std::unexpected{had.error()}));
      });
}

void get_device_sign_in::operator()(http::request request, reply_to reply) const {
  auto const who = account_of(people, request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  auto const& id = request.captures.at(0);
  auto const number =
      number_in_code(people.signature(), id, request.query_value("code").value_or(""));
  auto const seen = people.devices().find(id);
  reply->respond(seen ? told(request, *seen, number) : refused(seen.error()));
}

void answer_device_sign_in::operator()(http::request request, reply_to reply) const {
  auto const asking = session_of(people, request);
  if (!asking) {
    return reply->respond(refused(asking.error()));
  }
  auto const number = number_in(request);
  if (!number) {
    return reply->respond(refused(number.error()));
  }
  auto const& id = request.captures.at(0);
  auto const done =
      *number ? people.devices().confirm(id, *asking, **number) : people.devices().refuse_it(id);
  reply->respond(done ? no_content() : refused(done.error()));
}

}  // namespace chepiao::api::v1
