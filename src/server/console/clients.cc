#include <string>
#include <utility>

#include "identity/accounts/api_clients.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/console/access_routes.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kTitleBytesMax = std::size_t{256};

void append_client(std::string& out, timetable const& schedule, api_client const& c) {
  out += "{\"client_id\":";
  append_quoted(out, c.name);
  out += ",\"title\":";
  append_quoted(out, c.title);
  out += ",\"created_at\":";
  append_time(out, c.created_at, schedule.operator_offset(c.created_at));
  out += '}';
}

result<api_clients::wish> read_client(identity const& people, http::request const& request) {
  auto const who = TRY(account_of(people, request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"title"}));
  auto const title = TRY(fields.text("title", kTitleBytesMax));
  return api_clients::wish{.name = request.captures.at(0), .title = std::string{title}, .by = who};
}

}  // namespace

std::string seen_client(timetable const& schedule,
                        identity const& people,
                        http::request const& request) {
  auto out = std::string{};
  for (auto const& each : *people.clients().all()) {
    if (each.name == request.captures.at(0)) {
      append_client(out, schedule, each);
    }
  }
  return out;
}

void list_clients::operator()(http::request const&, reply_to reply) const {
  auto out = std::string{"{\"clients\":["};
  for (auto const& each : *people.clients().all()) {
    out += out.back() == '[' ? "" : ",";
    append_client(out, schedule, each);
  }
  reply->respond(private_json(200, out + "]}"));
}

void put_client::operator()(http::request const& request, reply_to reply) const {
  auto asked = read_client(people, request);
  if (!asked) {
    return reply->respond(refused(asked.error()));
  }
  auto name = asked->name;
  people.clients().put(std::move(*asked), [name = std::move(name),
                                           reply = std::move(reply)](result<std::string> secret) {
    if (!secret) {
      return reply->respond(refused(secret.error()));
    }
    auto out = std::string{"{\"client_id\":"};
    append_quoted(out, name);
    out += ",\"client_secret\":";
    append_quoted(out, *secret);
    reply->respond(private_json(200, out + '}'));
  });
}

void remove_client::operator()(http::request const& request, reply_to reply) const {
  auto const who = account_of(people, request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  people.clients().remove(request.captures.at(0), *who,
                          [reply = std::move(reply)](result<void> const& done) {
                            reply->respond(done ? no_content() : refused(done.error()));
                          });
}

}  // namespace chepiao::api::admin
