#include "server/agency/host_socket.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "agency/service/cloud.h"
#include "identity/accounts/api_clients.h"
#include "platform/http_server/characters.h"
#include "platform/http_server/talk.h"
#include "platform/text/ascii.h"
#include "server/agency/host_typing.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kProtocol = std::string_view{"chepiao.host"};
constexpr auto kToken = std::string_view{"bearer."};

// The first of the protocols in the header that begins with `begin`; else empty.
std::string_view protocol_in(std::string_view header, std::string_view begin) {
  while (!header.empty()) {
    auto const comma = std::min(header.find(','), header.size());
    auto const each = http::trimmed(header.substr(0, comma));
    if (each.starts_with(begin)) {
      return each;
    }
    header.remove_prefix(std::min(comma + 1, header.size()));
  }
  return {};
}

// Pages of others may open a WebSocket to here, too: browsers say whose page it is.
bool is_from_own_page(http::request const& asked) {
  auto const origin = asked.header("origin");
  if (!origin) {
    return true;  // no browser
  }
  auto const host = origin->find("://");
  return host != std::string_view::npos &&
         equals_ignoring_case(origin->substr(host + 3), asked.header("host").value_or(""));
}

// What each message is taken for, as soon as it has a body. A page can give a WebSocket no header
// but its protocols, so the token of a session may stand there.
http::request command_of(http::request const& asked) {
  auto out = http::request{};
  out.method = "POST";
  out.path = asked.path;
  out.captures = asked.captures;
  out.peer = asked.peer;
  out.headers = {{"content-type", "application/json"}};
  auto token = protocol_in(asked.header("sec-websocket-protocol").value_or(""), kToken);
  token.remove_prefix(std::min(kToken.size(), token.size()));
  if (!token.empty() && !api_clients::is_token(token)) {  // programs have headers
    out.headers.emplace_back("authorization", "Bearer " + std::string{token});
  }
  for (auto const& each : asked.headers) {
    if (each.first == "authorization") {
      out.headers.push_back(each);
    }
  }
  return out;
}

class spoken_answer final : public http::responder {
 public:
  explicit spoken_answer(http::talk::teller to) : to_{std::move(to)} {}

  void respond(http::response answer) override {
    constexpr auto kSignInAgain = 401;
    to_({.text = answer.content(), .is_last = answer.status == kSignInAgain});
  }
  std::shared_ptr<http::event_stream> stream() override { return nullptr; }  // commands have none

 private:
  http::talk::teller to_;
};

}  // namespace

void type_over_socket::operator()(http::request const& request,
                                  std::unique_ptr<http::responder> reply) const {
  auto command = command_of(request);
  auto const who = account_of(all.with.people, command);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  if (!is_from_own_page(request)) {
    return reply->respond(refused(refusal_code::not_allowed));
  }
  auto place = places->take(*who);
  if (!place) {
    return reply->respond(refused(refusal_code::too_many_streams));
  }
  auto const known = protocol_in(request.header("sec-websocket-protocol").value_or(""), kProtocol);
  auto hear = [type = type_as_user{all}, command = std::move(command), place = std::move(place)](
                  std::string text, http::talk::teller tell) mutable {
    command.body = std::move(text);
    type(command, std::make_unique<spoken_answer>(std::move(tell)));
  };
  reply->converse(request, {.hear = std::move(hear),
                            .text_max = kBodyBytesMax,
                            .first_deadline = host::sessions::kIdle,
                            .idle_deadline = host::sessions::kIdle,
                            .protocol = std::string{known == kProtocol ? known : ""}});
}

}  // namespace chepiao::api::cloud
