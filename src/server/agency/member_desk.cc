#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/service/cloud.h"
#include "agency/service/directory_updates.h"
#include "agency/service/member_accounts.h"
#include "server/agency/endpoints.h"
#include "server/agency/member_json.h"
#include "server/agency/read_types.h"
#include "server/common/json_body.h"

// Users of agencies: whoever publishes tasks.

namespace chepiao::api::cloud {
namespace {

constexpr auto kShareMax = 100;

result<agency::fine_units> amount_in(json_fields const& fields, std::string_view name) {
  auto const amount = offices::amount_in(TRY(fields.text(name, kWordMax)));
  return amount ? result<agency::fine_units>{*amount}
                : refuse(refusal_code::invalid_field, std::string{name});
}

// What is not said stays as it is.
result<offices::member> read(http::request const& request, offices::member m) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"scope", "status", "types", "share", "credit", "low_balance", "granted"}));
  if (fields.has("scope")) {
    auto const where = scope::parse(TRY(fields.text("scope", kWordMax)));
    if (!where) return refuse(refusal_code::invalid_field, "scope");
    m.where = *where;
  }
  if (fields.has("status")) {
    auto const status = offices::member_status_named(TRY(fields.text("status", kWordMax)));
    if (!status) return refuse(refusal_code::invalid_field, "status");
    m.status = *status;
  }
  m.types = fields.has("types") ? TRY(read_types(fields, "types")) : m.types;
  m.is_granted = fields.has("granted") ? TRY(fields.flag("granted")) : m.is_granted;
  m.share = fields.has("share")
                ? static_cast<std::uint8_t>(TRY(fields.number("share", 1, kShareMax)))
                : m.share;
  m.credit = fields.has("credit") ? TRY(amount_in(fields, "credit")) : m.credit;
  if (fields.has("low_balance")) {
    m.low_balance = TRY(amount_in(fields, "low_balance"));
  }
  return m;
}

}  // namespace

result<told> get_membership(asking const& a) {
  auto const now = a.all.back.now();
  auto const* const known = now->members->find(a.who);
  return known != nullptr ? result<told>{told{.body = member_json(a, *known)}}
                          : refuse(refusal_code::not_found);
}

result<told> join(asking const& a) {
  auto memory = json_memory{};
  auto const body = TRY(parse_optional_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"scope"}));
  auto const where =
      fields.has("scope") ? scope::parse(TRY(fields.text("scope", kWordMax))) : scope{};
  if (!where) return refuse(refusal_code::invalid_field, "scope");
  auto const name = a.all.with.people.username_of(a.who);
  if (!name) return refuse(refusal_code::unauthenticated);
  TRY(a.all.back.members.join(a.who, *name, *where));
  auto const now = a.all.back.now();
  auto const& made = *now->members->find(a.who);
  TRY(agency::apply_member_limits(a.all, made, a.who));
  return told{.body = member_json(a, made), .status = 201};
}

result<told> put_member(asking const& a) {
  auto const account = a.all.with.people.account_named(a.capture());
  if (!account) return refuse(refusal_code::unknown_account);
  auto const before = a.all.back.now();
  auto const* const known = before->members->find(*account);
  auto const fresh = offices::member{
      .account = *account, .username = a.all.with.people.username_of(*account).value_or("")};
  auto next = TRY(read(a.request, known != nullptr ? *known : fresh));
  // Beyond the caller's reach, saving refuses without showing that the member exists.
  if (a.over.covers(known != nullptr ? known->where : scope{}) && a.over.covers(next.where)) {
    TRY(agency::check_granted_types(a.all, known, next, a.who));
  }
  auto const made = TRY(agency::save_member(a.all, next, known, a.by()));
  auto saved = TRY(stored_member_json(a, *account));
  return told{.body = std::move(saved), .changed = made.text()};
}

}  // namespace chepiao::api::cloud
