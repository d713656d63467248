#include <string>
#include <utility>

#include "identity/accounts/access_control.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/permissions_text.h"
#include "server/console/access_routes.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kRoleTitleMax = std::size_t{256};

void append_role(std::string& out, role const& r) {
  out += "{\"name\":";
  append_quoted(out, r.name);
  out += ",\"title_zh\":";
  append_quoted(out, r.title_zh);
  out += ",\"title_en\":";
  append_quoted(out, r.title_en);
  out += ",\"standard\":";
  out += json_bool(r.is_standard);
  out += ",\"permissions\":";
  append_permissions(out, r.may);
  out += '}';
}

void append_permission(std::string& out, permission_row const& p) {
  out += "{\"name\":";
  append_quoted(out, p.name);
  out += ",\"text_zh\":";
  append_quoted(out, p.text_zh);
  out += ",\"text_en\":";
  append_quoted(out, p.text_en);
  out += p.over == permission_row::reach::part ? ",\"scoped\":true" : ",\"scoped\":false";
  out += '}';
}

result<permission_set> read_permissions(json_fields const& fields) {
  auto const* const list = TRY(fields.list("permissions", 0, permission_table().size()));
  auto out = permission_set{};
  for (auto i = std::size_t{0}; i < list->size(); ++i) {
    auto const* const name = (*list)[i].if_string();
    auto const known = name != nullptr ? permission_named(*name) : std::nullopt;
    if (!known) return refuse(refusal_code::invalid_field, path_in("permissions", i));
    out.set(std::to_underlying(*known));
  }
  return out;
}

result<put_role> read_role(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"title", "permissions"}));
  auto const title = TRY(fields.text("title", kRoleTitleMax));
  return put_role{.name = request.captures.at(0),
                  .title = std::string{title},
                  .may = TRY(read_permissions(fields))};
}

}  // namespace

void list_roles::operator()(http::request const&, reply_to reply) const {
  auto out = std::string{"{\"roles\":["};
  auto const book = people.access().book();
  for (auto const& [name, each] : book->roles()) {
    out += out.back() == '[' ? "" : ",";
    append_role(out, each);
  }
  out += "],\"permissions\":[";
  for (auto const& each : permission_table()) {
    out += out.back() == '[' ? "" : ",";
    append_permission(out, each);
  }
  out += "]}";
  reply->respond(private_json(200, std::move(out)));
}

std::string seen_role(identity const& people, http::request const& request) {
  auto out = std::string{};
  auto const book = people.access().book();
  if (auto const known = book->roles().find(request.captures.at(0)); known != book->roles().end()) {
    append_role(out, known->second);
  }
  return out;
}

void edit_role::operator()(http::request const& request, reply_to reply) const {
  auto const who = account_of(people, request);
  auto asked = read_role(request);
  if (!who || !asked) {
    return reply->respond(refused(who ? asked.error() : who.error()));
  }
  auto name = asked->name;
  people.access().change(
      *std::move(asked), *who,
      [&people = people, name = std::move(name), reply = std::move(reply)](auto const& done) {
        if (!done) {
          return reply->respond(refused(done.error()));
        }
        auto const book = people.access().book();
        auto const known = book->roles().find(name);
        if (known == book->roles().end()) {  // somebody has removed it since
          return reply->respond(refused(refusal_code::unknown_role));
        }
        auto out = std::string{};
        append_role(out, known->second);
        reply->respond(private_json(200, std::move(out)));
      });
}

void remove_role::operator()(http::request const& request, reply_to reply) const {
  auto const who = account_of(people, request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  people.access().change(drop_role{request.captures.at(0)}, *who,
                         [reply = std::move(reply)](auto const& done) {
                           reply->respond(done ? no_content() : refused(done.error()));
                         });
}

}  // namespace chepiao::api::admin
