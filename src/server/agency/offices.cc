#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/directory/member_refusals.h"
#include "agency/directory/office_reasons.h"
#include "agency/service/cloud.h"
#include "agency/service/pnr_ownership.h"
#include "contract/agency_admin_offices.h"
#include "contract/agency_tasks.h"
#include "platform/base/await_result.h"
#include "platform/base/enum_table.h"
#include "platform/text/ascii.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/agency/terminal_json.h"
#include "server/common/create_only.h"

// Offices, their users, and the owners of their PNRs.

namespace chepiao::api::agencies {
namespace {

result<agency::office_no> administered_office(request_context const& c) {
  auto const number = agency::office_no::parse(c.path());
  auto const where = number ? c.agencies->back.now()->where_is(*number) : std::nullopt;
  if (!number || !where || !caller_reach(c).covers(*where)) return refuse(refusal_code::not_found);
  return *number;
}

contract::AgencyOffice office_json(request_context const& c,
                                   offices::office const& office,
                                   std::size_t users) {
  return {.office = office.number.text(),
          .name = office.name,
          .kind = offices::name_of(office.kind),
          .scope = office.where.text(),
          .station = office.station,
          .buyer = c.accounts.username_of(office.buyer).value_or(""),
          .contact = office.contact,
          .open = office.is_open,
          .terminals = c.agencies->back.now()->terminals->of(office.number).size(),
          .users = users};
}

result<contract::AgencyOffices> list_offices(request_context const& c) {
  auto const records = c.agencies->back.now();
  auto users = std::map<agency::office_no, std::size_t>{};
  for (auto const& [user, grants] : records->offices->grants) {
    for (auto const& each : grants) {
      ++users[each.first];
    }
  }
  auto out = contract::AgencyOffices{};
  for (auto const* const each : records->offices_within(caller_reach(c))) {
    out.offices.push_back(office_json(c, *each, users[each->number]));
  }
  return out;
}

result<contract::AgencyOwnOffices> list_own_offices(request_context const& c) {
  auto const records = c.agencies->back.now();
  auto work = work_by_terminal(c);
  auto out = contract::AgencyOwnOffices{};
  for (auto const number : records->offices_of(c.caller, c.time.now())) {
    auto const& office = *records->offices->find(number);
    auto const* const granted = records->offices->find(c.caller, number);
    auto const terminals = records->terminals->serving(c.caller, number);
    auto const online = std::ranges::count_if(
        terminals, [&](auto const* each) { return work[each->id].is_online; });
    out.offices.push_back(
        {.office = number.text(),
         .name = office.name,
         .kind = offices::name_of(office.kind),
         .station = office.station,
         .until = time_json(
             c, granted != nullptr ? records->offices->effective(*granted).until : std::nullopt),
         .terminals = terminals.size(),
         .online = online});
  }
  return out;
}

// What is left out stays as it is. An empty text clears a field that the office can do without.
result<offices::office> edited_office(request_context const& c,
                                      result<contract::AgencyOfficeWish> const& input,
                                      offices::office office) {
  auto const body = TRY(input);
  auto const was_rail = office.kind == offices::office_kind::rail && !office.station.empty();
  office.name = body.name.value_or(office.name);
  office.station = body.station.value_or(office.station);
  office.contact = body.contact.value_or(office.contact);
  office.kind = TRY(parsed_if(body.kind, offices::office_kind_named, "kind")).value_or(office.kind);
  office.where = TRY(parsed_if(body.scope, scope::parse, "scope")).value_or(office.where);
  office.is_open = body.open.value_or(office.is_open);
  if (body.buyer) {
    auto const buyer = c.accounts.account_named(*body.buyer);
    if (!buyer) return refuse(refusal_code::unknown_account, "buyer");
    office.buyer = *buyer;
  } else if (office.kind == offices::office_kind::air) {
    office.buyer = {};
  } else if (!was_rail) {
    office.buyer = c.caller;  // whoever opens a rail office buys for it by default
  }
  return office;
}

result<contract::AgencyOffice> put_office(request_context const& c,
                                          result<contract::AgencyOfficeWish> const& input) {
  auto const number = agency::office_no::parse(c.path());
  if (!number) return refuse(refusal_code::not_found);
  auto const before = c.agencies->back.now();
  auto const* const known = before->offices->find(*number);
  TRY(check_create_only(c.request, known != nullptr, "number"));
  auto const is_theirs = known != nullptr && caller_reach(c).covers(known->where);
  auto next = TRY(edited_office(c, input, is_theirs ? *known : offices::office{.number = *number}));
  if (is_theirs && next.kind != known->kind) {
    auto const has_tasks = TRY(await_result<bool>([&](auto done) {
      c.agencies->tasks.terminals().has_open_tasks(*number, std::move(done));
    }));
    if (has_tasks) return refuse_field(field_reason::office_has_tasks, "kind");
  }
  c.audit_summary = TRY(c.agencies->back.offices.put(std::move(next), caller_as_editor(c))).text();
  auto const after = c.agencies->back.now();
  return office_json(c, *after->offices->find(*number), after->offices->grants_for(*number).size());
}

contract::AgencyOfficeUser office_user_json(request_context const& c,
                                            offices::office_grant const& granted) {
  auto const effective = c.agencies->back.now()->offices->effective(granted);
  auto const is_passed_on = granted.passed_on_by != account_id{};
  return {.user = member_name(c, granted.user),
          .office = granted.office.text(),
          .until = time_json(c, granted.until),
          .suspended = granted.is_suspended,
          .remark = granted.remark,
          .holds = effective.holds_at(c.time.now()),
          .passed_on_by = contract::only_if(is_passed_on, member_name(c, granted.passed_on_by)),
          .effective_until = time_json(c, effective.until)};
}

result<agency::office_no> grantable_office(request_context const& c) {
  auto const number = agency::office_no::parse(c.path());
  if (!number || !offices::may_grant_office(*c.agencies->back.now(), *number, caller_as_editor(c),
                                            c.time.now())) {
    return refuse(refusal_code::not_found);
  }
  return *number;
}

// Of an office that the caller only works for, the users whom they administer.
result<contract::AgencyOfficeUsers> list_office_users(request_context const& c) {
  auto const number = TRY(grantable_office(c));
  auto const records = c.agencies->back.now();
  auto grants = records->offices->grants_for(number);
  if (!administered_office(c)) {
    std::erase_if(grants, [&, reach = caller_reach(c)](offices::office_grant const& each) {
      return each.user == c.caller || !reach.covers(records->where_is(each.user).value_or(scope{}));
    });
  }
  return contract::AgencyOfficeUsers{.grants = rows_json(c, grants, office_user_json)};
}

result<contract::AgencyOfficeUser> grant_office(request_context const& c,
                                                result<contract::AgencyOfficeGrant> const& input) {
  auto const number = TRY(grantable_office(c));
  auto const user = TRY(member_named(c, caller_reach(c), c.path(1)));
  auto const body = TRY(input);
  auto next = offices::office_grant{.user = user, .office = number};
  next.until = instant_of(body.until);
  next.is_suspended = body.suspended.value_or(false);
  next.remark = body.remark.value_or("");
  c.audit_summary =
      TRY(c.agencies->back.offices.grant(std::move(next), caller_as_editor(c))).text();
  auto const records = c.agencies->back.now();
  auto const* const granted = records->offices->find(user, number);
  if (granted == nullptr) return refuse(refusal_code::not_found);  // revoked in the meantime
  return office_user_json(c, *granted);
}

result<void> revoke_office(request_context const& c) {
  auto const number = agency::office_no::parse(c.path());
  auto const user = c.accounts.account_named(c.path(1));
  if (!number || !user) return refuse(refusal_code::not_found);
  c.audit_summary = TRY(c.agencies->back.offices.take(*user, *number, caller_as_editor(c))).text();
  return {};
}

// By the office, not by the caller's scope: it may be lent to users of other branches.
result<account_id> user_of_office(request_context const& c,
                                  agency::office_no office,
                                  std::string_view name,
                                  char const* field) {
  auto const user = c.accounts.account_named(name);
  return user && c.agencies->back.now()->offices->find(*user, office) != nullptr
             ? result<account_id>{*user}
             : refuse(refusal_code::unknown_account, field);
}

contract::AgencyPnrOwner pnr_owner_json(request_context const& c,
                                        agency::office_no office,
                                        agency::locator pnr) {
  constexpr auto kSources =
      std::to_array<std::string_view>({"first_use", "booked", "assigned", "shared"});
  auto const owner = agency::pnr_ownership{*c.agencies, pnr}.owner_at(office);
  auto shared_with = rows_json(c, owner.shared_with, member_name);
  std::erase(shared_with, "");
  return {.office = office.text(),
          .pnr = pnr.text(),
          .source = owner.by ? enum_entry(kSources, *owner.by) : "unknown",
          .owner = contract::unless_empty(member_name(c, owner.user)),
          .shared_with = std::move(shared_with)};
}

result<contract::AgencyPnrOwner> get_pnr_owner(request_context const& c) {
  auto const office = TRY(administered_office(c));
  auto const pnr = TRY(parsed(upper_case(c.path(1)), agency::locator::parse, "pnr"));
  return pnr_owner_json(c, office, pnr);
}

result<contract::AgencyPnrOwner> assign_pnr(request_context const& c,
                                            result<contract::AgencyPnrAssignment> const& input) {
  auto const office = TRY(administered_office(c));
  auto const pnr = TRY(parsed(upper_case(c.path(1)), agency::locator::parse, "pnr"));
  auto const home = agency::pnr_ownership{*c.agencies, pnr}.guarding_office(office);
  if (home && !caller_reach(c).covers(c.agencies->back.now()->where_is(*home).value_or(scope{}))) {
    return refuse(refusal_code::pnr_not_yours, "pnr");
  }
  auto const body = TRY(input);
  auto const owner = TRY(user_of_office(c, office, body.owner, "owner"));
  c.audit_summary =
      fmt::format("PNR {} at {}: owner {}", pnr.text(), office.text(), offices::words_of(owner));
  auto shared_with = std::vector<account_id>{};
  for (auto const& name : body.shared_with.value_or(text_list{})) {
    shared_with.push_back(TRY(user_of_office(c, office, name, "shared_with")));
    c.audit_summary += ", shared with " + offices::words_of(shared_with.back());
  }
  TRY(await_result<void>([&](auto done) {
    c.agencies->tasks.pnrs().assign(office, pnr, owner, shared_with, std::move(done));
  }));
  return pnr_owner_json(c, office, pnr);
}

}  // namespace

void add_office_endpoints(endpoint_table& table) {
  add_scoped<op::listOffices>(table, list_offices);
  add_scoped<op::listOwnOffices>(table, list_own_offices);
  add_scoped<op::putOffice>(table, put_office);
  add_scoped<op::listOfficeUsers>(table, list_office_users);
  add_scoped<op::grantOffice>(table, grant_office);
  add_scoped<op::takeOffice>(table, revoke_office);
  add_scoped<op::getPnrOwner>(table, get_pnr_owner);
  add_scoped<op::assignPnr>(table, assign_pnr);
}

}  // namespace chepiao::api::agencies
