#include "server/agency/member_accounts.h"

#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/directory/limits.h"
#include "agency/service/cloud.h"
#include "agency/service/member_accounts.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/personal_text.h"
#include "server/agency/member_json.h"
#include "server/agency/read_types.h"
#include "server/agency/task_text.h"
#include "server/common/json_body.h"

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

// The widest part that the caller administers.
scope default_member_scope(asking const& a) {
  auto const book = a.all.with.people.access().book();
  scope const* widest = nullptr;
  for (auto const& each : book->grants()) {
    if (each.holder == a.who && a.over.covers(each.where) &&
        (widest == nullptr || each.where.contains(*widest))) {
      widest = &each.where;
    }
  }
  return widest != nullptr ? *widest : scope{};
}

// What is left out stays as in `rights`.
result<agency::member_rights> read_member_rights(json_fields const& fields,
                                                 agency::member_rights rights) {
  if (fields.has("scope")) {
    auto const where = scope::parse(TRY(fields.text("scope", kWordMax)));
    if (!where) return refuse(refusal_code::invalid_field, "scope");
    rights.where = *where;
  }
  if (fields.has("types")) {
    rights.types = TRY(read_types(fields, "types"));
  }
  if (fields.has("offices")) {
    for (auto const& each : *TRY(fields.list("offices", 0, offices::kOfficesPerUserMax))) {
      auto const number =
          each.is_string() ? agency::office_no::parse(each.get_string()) : std::nullopt;
      if (!number) return refuse(refusal_code::invalid_field, "offices");
      rights.offices.push_back(*number);
    }
  }
  return rights;
}

result<agency::new_member> read_new_member(asking const& a) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only(
      {"username", "password", "email", "language", "scope", "types", "offices", "administrator"}));
  auto out = agency::new_member{};
  out.account.username = TRY(personal_text(fields, "username"));
  out.account.password = TRY(personal_text(fields, "password"));
  if (fields.has("email")) {
    out.account.email = TRY(personal_text(fields, "email"));
  }
  auto const language = fields.has("language") ? TRY(fields.text("language", 2)) : "zh";
  if (language != "zh" && language != "en") return refuse(refusal_code::invalid_field, "language");
  out.account.speaks = language == "en" ? outbound::language::en : outbound::language::zh;
  out.rights = TRY(read_member_rights(fields, {.where = default_member_scope(a)}));
  out.is_administrator = fields.has("administrator") && TRY(fields.flag("administrator"));
  return out;
}

// For the audit log.
std::string with_offices(std::string text, agency::member_rights const& rights) {
  for (auto const number : rights.offices) {
    text += fmt::format(", office {}", number.text());
  }
  return text;
}

// Unlike `offices` of a member, this has suspended and expired grants too.
json::array office_grants_json(asking const& a, account_id user) {
  auto out = json::array{};
  auto const records = a.all.back.now();
  auto const grants = records->offices->grants.find(user);
  if (grants != records->offices->grants.end()) {
    for (auto const& [number, grant] : grants->second) {
      out.push_back(json::object{{"office", number.text()},
                                 {"until", time_text(a.all, grant.until)},
                                 {"suspended", grant.is_suspended}});
    }
  }
  return out;
}

}  // namespace

result<offices::member> member_in_path(asking const& a) {
  auto const account = TRY(member_named(a, a.capture()));
  auto const records = a.all.back.now();
  auto const* const member = records->members->find(account);
  if (member == nullptr) return refuse(refusal_code::unknown_account);
  return *member;
}

result<told> add_member(asking const& a) {
  auto const request = TRY(read_new_member(a));
  auto const account = TRY(agency::create_member(a.all, request, a.by()));
  auto const created = offices::member{.where = request.rights.where,
                                       .status = offices::member_status::active,
                                       .types = request.rights.types,
                                       .is_granted = true};
  auto text =
      offices::difference("member " + offices::words_of(account), {}, described(created)).text();
  if (request.is_administrator) {
    text += ", role administrator";
  }
  auto body = TRY(stored_member_json(a, account));
  return told{.body = std::move(body),
              .status = 201,
              .changed = with_offices(std::move(text), request.rights)};
}

result<told> get_member(asking const& a) {
  auto const member = TRY(member_in_path(a));
  auto const& customers = a.all.with.people.customers();
  auto out = member_json(a, member);
  // Personal data is for those who manage the user, not for finance or auditors.
  if (a.all.with.people.access().may(a.who, permission_of("putMember"), member.where)) {
    auto const account = customers.find(member.account);
    auto const last = customers.last_sign_in_of(member.account);
    out["email"] = account ? account->email : std::string{};
    out["last_sign_in_address"] = last ? last->address : std::string{};
  }
  out["office_grants"] = office_grants_json(a, member.account);
  out["within_reach"] = agency::check_within_reach(a.all, member, a.by()).has_value();
  out["controls_account"] = agency::controls_account(a.all, member, a.who);
  return told{.body = std::move(out)};
}

result<told> approve_member(asking const& a) {
  auto const member = TRY(member_in_path(a));
  auto memory = json_memory{};
  auto const body = TRY(parse_optional_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"scope", "types", "offices"}));
  auto const rights =
      TRY(read_member_rights(fields, {.where = member.where, .types = member.types}));
  auto const change = TRY(agency::approve_member(a.all, member, rights, a.by()));
  auto approved = TRY(stored_member_json(a, member.account));
  return told{.body = std::move(approved), .changed = with_offices(change.text(), rights)};
}

result<told> set_member_status(asking const& a) {
  auto const member = TRY(member_in_path(a));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"status"}));
  auto const status = TRY(fields.text("status", kWordMax));
  if (status != "active" && status != "disabled") {
    return refuse(refusal_code::invalid_field, "status");
  }
  auto const change = TRY(agency::set_member_enabled(a.all, member, status == "active", a.by()));
  auto changed = TRY(stored_member_json(a, member.account));
  return told{.body = std::move(changed), .changed = change.text()};
}

result<told> reset_member_password(asking const& a) {
  auto const member = TRY(member_in_path(a));
  auto const reset = TRY(agency::reset_member_password(a.all, member, a.by()));
  return told{
      .body =
          json::object{{"token", reset.token}, {"expires_at", time_text(a.all, reset.expires_at)}},
      .status = 201,
      .changed = fmt::format("member {}: password reset", offices::words_of(member.account))};
}

}  // namespace chepiao::api::cloud
