#include <map>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/office_reasons.h"
#include "agency/service/cloud.h"
#include "agency/service/told_by.h"
#include "server/agency/endpoints.h"
#include "server/agency/task_text.h"
#include "server/common/json_body.h"

// Offices, and who may work for them.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

json::object json_of(asking const& a,
                     offices::records const& now,
                     offices::office const& o,
                     std::size_t users) {
  return {{"office", o.number.text()},
          {"name", o.name},
          {"kind", offices::name_of(o.kind)},
          {"scope", o.where.text()},
          {"station", o.station},
          {"buyer", a.all.with.people.username_of(o.buyer).value_or("")},
          {"contact", o.contact},
          {"open", o.is_open},
          {"terminals", now.terminals->of(o.number).size()},
          {"users", users}};
}

json::object json_of(asking const& a, offices::records const& now, offices::office_grant const& g) {
  return {{"user", username_of(now, g.user)},
          {"office", g.office.text()},
          {"until", time_text(a.all, g.until)},
          {"suspended", g.is_suspended},
          {"remark", g.remark},
          {"holds", g.holds_at(a.all.with.time.now())}};
}

result<agency::office_no> office_number_in(asking const& a) {
  auto const number = agency::office_no::parse(a.capture());
  return number ? result<agency::office_no>{*number} : refuse(refusal_code::not_found);
}

result<agency::office_no> theirs(asking const& a) {
  auto const number = TRY(office_number_in(a));
  auto const where = a.all.back.now()->where_is(number);
  return where && a.over.covers(*where) ? result<agency::office_no>{number}
                                        : refuse(refusal_code::not_found);
}

// What is not said stays as it is.
result<offices::office> read(asking const& a, offices::office o) {
  auto const was_rail = o.kind == offices::office_kind::rail && !o.station.empty();
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"name", "kind", "scope", "station", "buyer", "contact", "open"}));
  for (auto const& [name, into] : {std::pair{"name", &o.name}, std::pair{"station", &o.station},
                                   std::pair{"contact", &o.contact}}) {
    if (fields.has(name)) {
      // An empty text clears the field, where the office can do without it.
      *into = body.at(name) == "" ? std::string_view{} : TRY(fields.text(name, kTextBytesMax));
    }
  }
  if (fields.has("kind")) {
    auto const kind = offices::office_kind_named(TRY(fields.text("kind", kWordMax)));
    if (!kind) return refuse(refusal_code::invalid_field, "kind");
    o.kind = *kind;
  }
  if (fields.has("scope")) {
    auto const where = scope::parse(TRY(fields.text("scope", kWordMax)));
    if (!where) return refuse(refusal_code::invalid_field, "scope");
    o.where = *where;
  }
  if (fields.has("buyer")) {
    auto const buyer = a.all.with.people.account_named(TRY(fields.text("buyer", kWordMax)));
    if (!buyer) return refuse(refusal_code::unknown_account, "buyer");
    o.buyer = *buyer;
  } else if (o.kind == offices::office_kind::air) {
    o.buyer = {};
  } else if (!was_rail) {
    o.buyer = a.who;  // whoever opens a rail office buys for it, unless they name another account
  }
  o.is_open = fields.has("open") ? TRY(fields.flag("open")) : o.is_open;
  return o;
}

result<offices::office_grant> read(asking const& a, offices::office_grant g) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"until", "suspended", "remark"}));
  if (fields.has("until")) {
    g.until = parse_rfc3339(TRY(fields.text("until", kWordMax)));
    if (!g.until) return refuse(refusal_code::invalid_field, "until");
  }
  g.is_suspended = fields.has("suspended") && TRY(fields.flag("suspended"));
  if (fields.has("remark")) {
    g.remark = TRY(fields.text("remark", kTextBytesMax));
  }
  return g;
}

result<bool> has_open_tasks(asking const& a, agency::office_no number) {
  return told_by<bool>(
      [&](auto tell) { a.all.tasks.terminals().has_open_tasks(number, std::move(tell)); });
}

}  // namespace

result<told> list_offices(asking const& a) {
  auto const now = a.all.back.now();
  auto users = std::map<agency::office_no, std::size_t>{};
  for (auto const& [user, grants] : now->offices->grants) {
    for (auto const& [number, grant] : grants) {
      ++users[number];
    }
  }
  auto out = json::array{};
  for (auto const* const each : now->offices_within(a.over)) {
    out.push_back(json_of(a, *now, *each, users[each->number]));
  }
  return told{.body = json::object{{"offices", out}}};
}

result<told> put_office(asking const& a) {
  auto const number = TRY(office_number_in(a));
  auto const before = a.all.back.now();
  auto const* const known = before->offices->find(number);
  auto const is_theirs = known != nullptr && a.over.covers(known->where);
  auto next = TRY(read(a, is_theirs ? *known : offices::office{.number = number}));
  if (is_theirs && next.kind != known->kind && TRY(has_open_tasks(a, number))) {
    return refuse_field(field_reason::office_has_tasks, "kind");
  }
  auto const made = TRY(a.all.back.offices.put(std::move(next), a.by()));
  auto const now = a.all.back.now();
  return told{.body = json_of(a, *now, *now->offices->find(number),
                              now->offices->grants_for(number).size()),
              .changed = made.text()};
}

result<told> list_office_grants(asking const& a) {
  auto const number = TRY(theirs(a));
  auto const now = a.all.back.now();
  auto out = json::array{};
  for (auto const& each : now->offices->grants_for(number)) {
    out.push_back(json_of(a, *now, each));
  }
  return told{.body = json::object{{"grants", out}}};
}

result<told> grant_office(asking const& a) {
  auto const number = TRY(theirs(a));
  auto const user = TRY(member_named(a, a.capture(1)));
  auto next = TRY(read(a, offices::office_grant{.user = user, .office = number}));
  auto const made = TRY(a.all.back.offices.grant(std::move(next), a.by()));
  auto const now = a.all.back.now();
  return told{.body = json_of(a, *now, *now->offices->find(user, number)), .changed = made.text()};
}

result<told> take_office(asking const& a) {
  auto const number = TRY(office_number_in(a));
  auto const user = a.all.with.people.account_named(a.capture(1));
  if (!user) return refuse(refusal_code::not_found);
  return told{.changed = TRY(a.all.back.offices.take(*user, number, a.by())).text()};
}

}  // namespace chepiao::api::cloud
