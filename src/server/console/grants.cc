#include <algorithm>
#include <charconv>
#include <string>
#include <utility>

#include "identity/accounts/access_control.h"
#include "identity/accounts/form.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/permissions_text.h"
#include "server/console/access_routes.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kNameBytesMax = std::size_t{64};
constexpr auto kScopeBytesMax = std::size_t{160};
constexpr auto kUntilBytesMax = std::size_t{40};

// Reads the database.
std::string grant_text(timetable const& schedule, identity const& people, grant const& g) {
  auto out = std::string{"{\"username\":"};
  append_quoted(out, people.username_of(g.holder).value_or(""));
  out += ',';
  append_grant(out, schedule, g);
  return out + '}';
}

result<give_role> read_grant(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"username", "role", "scope", "until"}));
  auto const username = TRY(fields.text("username", kNameBytesMax));
  auto const wanted = TRY(fields.text("role", kNameBytesMax));
  auto asked = give_role{.username = std::string{username}, .role = std::string{wanted}};
  if (fields.has("scope")) {
    auto const where = scope::parse(TRY(fields.text("scope", kScopeBytesMax)));
    if (!where) return refuse(refusal_code::invalid_field, "scope");
    asked.where = *where;
  }
  if (fields.has("until")) {
    asked.until = parse_rfc3339(TRY(fields.text("until", kUntilBytesMax)));
    if (!asked.until) return refuse(refusal_code::invalid_field, "until");
  }
  return asked;
}

std::optional<std::uint64_t> number_in(http::request const& request) {
  auto const& text = request.captures.at(0);
  auto out = std::uint64_t{};
  auto const end = text.data() + text.size();
  return std::from_chars(text.data(), end, out).ptr == end ? std::optional{out} : std::nullopt;
}

}  // namespace

std::string seen_grant(timetable const& schedule,
                       identity const& people,
                       http::request const& request) {
  auto const book = people.access().book();
  if (!request.captures.empty()) {
    auto const* const found = book->find(number_in(request).value_or(0));
    return found == nullptr ? "" : grant_text(schedule, people, *found);
  }
  auto const asked = read_grant(request);
  auto const is_meant = [&](grant const& g) {
    return asked && g.role == asked->role && g.where == asked->where &&
           people.username_of(g.holder) == normal_username(asked->username);
  };
  auto const found = std::ranges::find_if(book->grants(), is_meant);
  return found == book->grants().end() ? "" : grant_text(schedule, people, *found);
}

void list_grants::operator()(http::request const& request, reply_to reply) const {
  auto const who = account_of(people, request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  respond_from(readers, urgency::order_read, std::move(reply), [with = *this, who = *who] {
    auto const& access = with.people.access();
    auto const book = access.book();
    auto out = std::string{"{\"grants\":["};
    for (auto const& each : book->grants()) {
      if (access.may(who, permission_of("listGrants"), each.where)) {
        out += out.back() == '[' ? "" : ",";
        out += grant_text(with.schedule, with.people, each);
      }
    }
    return private_json(200, out + "]}");
  });
}

void grant_role::operator()(http::request const& request, reply_to reply) const {
  auto const who = account_of(people, request);
  auto asked = read_grant(request);
  if (!who || !asked) {
    return reply->respond(refused(who ? asked.error() : who.error()));
  }
  asked->membership_of = membership_of;
  people.access().change(
      *std::move(asked), *who, [with = *this, reply = std::move(reply)](auto const& done) mutable {
        if (!done) {
          return reply->respond(refused(done.error()));
        }
        respond_from(with.readers, urgency::order_read, std::move(reply), [with, number = *done] {
          auto const book = with.people.access().book();
          auto const* const given = book->find(number);
          return given == nullptr  // somebody has taken it back since
                     ? refused(refusal_code::not_found)
                     : private_json(200, grant_text(with.schedule, with.people, *given));
        });
      });
}

void revoke_grant::operator()(http::request const& request, reply_to reply) const {
  auto const who = account_of(people, request);
  if (!who) {
    return reply->respond(refused(who.error()));
  }
  auto const number = number_in(request);
  if (!number) {
    return reply->respond(refused(refusal_code::not_found));
  }
  people.access().change(take_role{*number}, *who, [reply = std::move(reply)](auto const& done) {
    reply->respond(done ? no_content() : refused(done.error()));
  });
}

}  // namespace chepiao::api::admin
