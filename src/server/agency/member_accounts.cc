#include <cstdint>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "agency/service/account_erasure.h"
#include "agency/service/cloud.h"
#include "agency/service/directory_updates.h"
#include "agency/service/member_accounts.h"
#include "agency/service/member_removal.h"
#include "contract/agency_account.h"
#include "contract/agency_admin_members.h"
#include "identity/accounts/personal_text.h"
#include "platform/base/await_result.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/agency/funds_limit.h"
#include "server/agency/member_contacts.h"
#include "server/agency/members.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/account_erasure.h"

// Applying for, creating, approving, changing and deleting agency users.

namespace chepiao::api::agencies {
namespace {

// The widest scope that the caller administers.
scope default_member_scope(request_context const& c) {
  auto const book = c.accounts.access().book();
  auto const reach = caller_reach(c);
  scope const* widest = nullptr;
  for (auto const& each : book->grants()) {
    if (each.holder == c.caller && reach.covers(each.where) &&
        (widest == nullptr || each.where.contains(*widest))) {
      widest = &each.where;
    }
  }
  return widest != nullptr ? *widest : scope{};
}

// What is left out stays as it is.
result<agency::member_rights> edited_rights(auto const& body, agency::member_rights rights) {
  if (body.scope) rights.where = TRY(parsed(*body.scope, scope::parse, "scope"));
  if (body.types) rights.types = TRY(parse_task_types(*body.types));
  for (auto const& each : body.offices.value_or(text_list{})) {
    rights.offices.push_back(TRY(parsed(each, agency::office_no::parse, "offices")));
  }
  return rights;
}

// For the audit log.
std::string with_offices(std::string text, agency::member_rights const& rights) {
  for (auto const number : rights.offices) {
    text += fmt::format(", office {}", number.text());
  }
  return text;
}

result<contract::AgencyMembership> join_agencies(request_context const& c,
                                                 contract::AgencyJoining const& body) {
  auto const where = TRY(parsed_if(body.scope, scope::parse, "scope")).value_or(scope{});
  auto const name = c.accounts.username_of(c.caller);
  if (!name) return refuse(refusal_code::unauthenticated);
  auto const contact = TRY(edited_contact({body.name, body.company, body.phone}));
  TRY(c.agencies->back.members.join(c.caller, *name, where, contact));
  auto const member = TRY(stored_member(c, c.caller));
  TRY(agency::apply_member_limits(*c.agencies, member, c.caller));
  if (member.status == offices::member_status::waiting) {
    TRY(await_result<void>([&](auto done) {
      c.agencies->tasks.notices().alert_applicants({c.caller}, std::move(done));
    }));
  }
  return member_json(c, member);
}

result<contract::AgencyMembership> add_member(request_context const& c,
                                              contract::NewAgencyMember const& body) {
  auto request = agency::new_member{};
  request.account.username = TRY(personal_text(body.username, "username"));
  request.account.password = TRY(personal_text(body.password, "password"));
  if (body.email) request.account.email = TRY(personal_text(body.email, "email"));
  request.account.speaks = language_from_code<outbound::language>(body.language);
  request.rights = TRY(edited_rights(body, {.where = default_member_scope(c)}));
  request.contact = TRY(edited_contact({body.name, body.company, body.phone}));
  request.is_administrator = body.administrator.value_or(false);
  auto const account = TRY(agency::create_member(*c.agencies, request, caller_as_editor(c)));
  auto const created = offices::member{.where = request.rights.where,
                                       .status = offices::member_status::active,
                                       .types = request.rights.types,
                                       .is_granted = true};
  auto text =
      offices::difference("member " + offices::words_of(account), {}, described(created)).text();
  if (request.is_administrator) text += ", role administrator";
  c.audit_summary = with_offices(std::move(text), request.rights);
  return member_json(c, TRY(stored_member(c, account)));
}

result<contract::AgencyMembership> approve_member(
    request_context const& c, result<contract::AgencyMemberApproval> const& input) {
  auto const member = TRY(member_in_path(c));
  auto const body = TRY(input);
  auto const rights = TRY(edited_rights(body, {.where = member.where, .types = member.types}));
  auto const change = TRY(agency::approve_member(*c.agencies, member, rights, caller_as_editor(c)));
  c.audit_summary = with_offices(change.text(), rights);
  return member_json(c, TRY(stored_member(c, member.account)));
}

result<contract::AgencyMembership> put_member(request_context const& c,
                                              result<contract::AgencyMemberWish> const& input) {
  auto const account = c.accounts.account_named(c.path());
  if (!account) return refuse(refusal_code::unknown_account);
  auto const body = TRY(input);
  auto const records = c.agencies->back.now();
  auto const* const known = records->members->find(*account);
  auto next = known != nullptr
                  ? *known
                  : offices::member{.account = *account,
                                    .username = c.accounts.username_of(*account).value_or("")};
  next.where = TRY(parsed_if(body.scope, scope::parse, "scope")).value_or(next.where);
  next.status =
      TRY(parsed_if(body.status, offices::member_status_named, "status")).value_or(next.status);
  if (body.types) next.types = TRY(parse_task_types(*body.types));
  next.is_granted = body.granted.value_or(next.is_granted);
  if (body.share) next.share = body.share->as<std::uint8_t>();
  next.credit = TRY(parsed_if(body.credit, offices::amount_in, "credit")).value_or(next.credit);
  if (body.low_balance) {
    next.low_balance = TRY(parsed(*body.low_balance, offices::amount_in, "low_balance"));
  }
  // Beyond the caller's reach, saving refuses without showing that the member exists.
  auto const editor = caller_as_editor(c);
  if (editor.over.covers(known != nullptr ? known->where : scope{}) &&
      editor.over.covers(next.where)) {
    TRY(agency::check_granted_types(*c.agencies, known, next, c.caller));
  }
  // Saving refuses a raise by a branch.
  auto const raise = editor.over.is_everywhere()
                         ? next.credit - (known != nullptr ? known->credit : agency::fine_units{})
                         : agency::fine_units{};
  auto const save = [&] { return agency::save_member(*c.agencies, next, known, editor); };
  c.audit_summary =
      TRY(console::within_limit(c, console::credit_raise(counted_funds(c, raise), *account), save))
          .text();
  return member_json(c, TRY(stored_member(c, *account)));
}

result<contract::AgencyMembership> set_member_status(
    request_context const& c, result<contract::AgencyMemberStatus> const& input) {
  auto const member = TRY(member_in_path(c));
  auto const is_enabled = TRY(input).status == "active";
  c.audit_summary =
      TRY(agency::set_member_enabled(*c.agencies, member, is_enabled, caller_as_editor(c))).text();
  return member_json(c, TRY(stored_member(c, member.account)));
}

result<contract::AgencyPasswordReset> reset_member_password(request_context const& c) {
  auto const member = TRY(member_in_path(c));
  auto const reset = TRY(agency::reset_member_password(*c.agencies, member, caller_as_editor(c)));
  c.audit_summary = fmt::format("member {}: password reset", offices::words_of(member.account));
  return contract::AgencyPasswordReset{.token = reset.token,
                                       .expires_at = time_json(c, reset.expires_at)};
}

// An account that its owner registered stays, and only loses its membership.
async_result<void> delete_member(request_context const& c) {
  auto const member = TRY(member_in_path(c));
  auto const editor = caller_as_editor(c);
  TRY(agency::check_removal(*c.agencies, member, editor));
  if (member.is_managed) TRY(v1::check_no_open_orders(c, member.account));
  TRY(agency::prepare_removal(*c.agencies, member, editor));
  if (member.is_managed) return v1::erase_account(c, member.account);
  agency::erase_account_data(*c.agencies, member.account);
  if (c.agencies->back.now()->where_is(member.account)) return refuse(refusal_code::storage_failed);
  return result<void>{};
}

}  // namespace

void add_member_account_endpoints(endpoint_table& table) {
  add_scoped<op::joinAgencies>(table, join_agencies);
  add_scoped<op::addMember>(table, add_member);
  add_scoped<op::approveMember>(table, approve_member);
  add_scoped<op::putMember>(table, put_member);
  add_scoped<op::setMemberStatus>(table, set_member_status);
  add_scoped<op::resetMemberPassword>(table, reset_member_password);
  table.add<op::deleteMember>(delete_member);
}

}  // namespace chepiao::api::agencies
