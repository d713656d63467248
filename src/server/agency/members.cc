#include "server/agency/members.h"

#include <algorithm>
#include <bitset>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "agency/service/cloud.h"
#include "agency/service/member_accounts.h"
#include "agency/service/publishing.h"
#include "contract/agency_account.h"
#include "contract/agency_admin_members.h"
#include "identity/accounts/form.h"
#include "platform/text/half_width.h"
#include "platform/text/text_fold.h"
#include "platform/text/typed_text.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/endpoint/paging.h"

// Viewing and searching agency users.

namespace chepiao::api::agencies {
namespace {

std::bitset<agency::kTaskTypes> effective_operations(identity const& people,
                                                     offices::member const& member) {
  auto out = std::bitset<agency::kTaskTypes>{};
  if (!people.customers().is_disabled(member.account)) {
    for (auto i = std::size_t{0}; i < out.size(); ++i) {
      out[i] = cloud::may_have_done(people.access(), member, static_cast<agency::task_type>(i));
    }
  }
  return out;
}

// Personal data is for those who manage the user, not for finance or auditors.
bool may_see_contact(request_context const& c, offices::member const& member) {
  static auto const kManaging = permission_of("putMember");
  static auto const kEditing = permission_of("setMemberContact");
  auto const& access = c.accounts.access();
  return member.account == c.caller || access.may(c.caller, kManaging, member.where) ||
         access.may(c.caller, kEditing, member.where);
}

bool contact_contains(offices::member_contact const& contact, std::string const& folded_text) {
  return contact.phone.contains(folded_text) ||
         folded(half_width(contact.name + '\n' + contact.company)).contains(folded_text);
}

// A member's place in the list: the time of joining, then the account.
using member_position = std::pair<instant, account_id>;

std::string member_cursor(offices::member const& m) {
  return fmt::format("{}-{}", m.since.time_since_epoch().count(), customer_id_text(m.account));
}

std::optional<member_position> parse_member_cursor(std::string_view text) {
  auto const dash = text.find('-');
  if (dash == std::string_view::npos) {
    return std::nullopt;
  }
  auto const since = number_in(text.substr(0, dash));
  auto const account = parse_customer_id(text.substr(dash + 1));
  if (!since || !account) {
    return std::nullopt;
  }
  return member_position{instant{milliseconds{static_cast<std::int64_t>(*since)}}, *account};
}

std::unordered_set<account_id> administrators_within(request_context const& c,
                                                     offices::reach const& reach) {
  auto out = std::unordered_set<account_id>{};
  auto const now = c.time.now();
  auto const book = c.accounts.access().book();
  for (auto const& each : book->grants()) {
    if (each.role == kAdministratorRole && (!each.until || now < *each.until) &&
        reach.covers(each.where)) {
      out.insert(each.holder);
    }
  }
  return out;
}

result<contract::AgencyMembers> list_members(request_context const& c,
                                             contract::ListMembersQuery const& query) {
  auto const name = normal_username(visible_text(query.q.value_or("")));
  auto const status = TRY(parsed_if(query.status, offices::member_status_named, "status"));
  auto const within = TRY(parsed_if(query.scope, scope::parse, "scope")).value_or(scope{});
  auto const before = TRY(parsed_if(query.before, parse_member_cursor, "before"));
  auto const reach = caller_reach(c);
  auto const records = c.agencies->back.now();
  auto members = records->members_within(reach);
  auto const waiting =
      std::ranges::count(members, offices::member_status::waiting, &offices::member::status);
  auto const administrators = administrators_within(c, reach);
  auto const status_of = [&](offices::member const& m) {
    return c.accounts.customers().is_disabled(m.account) ? offices::member_status::disabled
                                                         : m.status;
  };
  auto const search = folded(half_width(name));
  auto const is_found = [&](offices::member const& m) {
    return m.username.contains(name) ||
           (contact_contains(m.contact, search) && may_see_contact(c, m));
  };
  std::erase_if(members, [&](offices::member const* m) {
    return !is_found(*m) || !within.contains(m->where) || (status && *status != status_of(*m)) ||
           (query.role &&
            (*query.role == kAdministratorRole) != administrators.contains(m->account));
  });
  auto const total = members.size();
  auto bounds = page_bounds{.limit = total};
  if (before || query.limit) {
    bounds.limit = query.limit.value_or(bureau::page_place{}.limit);
    std::erase_if(members, [&](offices::member const* m) {
      return before && member_position{m->since, m->account} >= *before;
    });
    std::ranges::reverse(members);
  }
  auto page = paginate(
      members, bounds, [&](auto const* m) { return member_json(c, *m); },
      [](auto const* m) { return member_cursor(*m); });
  return contract::AgencyMembers{
      .members = std::move(page.items), .total = total, .waiting = waiting, .next = page.next};
}

result<contract::AgencyMemberDetail> get_member(request_context const& c) {
  auto const member = TRY(member_in_path(c));
  auto out = contract::AgencyMemberDetail{
      .base = member_json(c, member),
      .office_grants = {},
      .terminals = {},
      .within_reach =
          agency::check_within_reach(*c.agencies, member, caller_as_editor(c)).has_value(),
      .controls_account = agency::controls_account(*c.agencies, member, c.caller)};
  if (may_see_contact(c, member)) {
    auto const account = c.accounts.customers().find(member.account);
    auto const last = c.accounts.customers().last_sign_in_of(member.account);
    out.email = account ? account->email : "";
    out.email_confirmed = account && account->is_email_confirmed;
    out.last_sign_in_address = last ? last->address : "";
  }
  auto const records = c.agencies->back.now();
  for (auto const* const each : records->terminals->assigned_to(member.account)) {
    auto const& terms = each->details.terms;
    out.terminals.push_back({.terminal_id = text_of(each->id),
                             .office = terms.office.text(),
                             .pid = each->details.pid,
                             .reserved = terms.assigned.user == member.account});
  }
  auto const grants = records->offices->grants.find(member.account);
  if (grants == records->offices->grants.end()) return out;
  for (auto const& [number, stored] : grants->second) {
    auto const each = records->offices->effective(stored);
    out.office_grants.push_back({.office = number.text(),
                                 .until = time_json(c, each.until),
                                 .suspended = each.is_suspended});
  }
  return out;
}

result<contract::AgencyMembership> get_membership(request_context const& c) {
  auto const member = stored_member(c, c.caller);
  if (!member) return refuse(refusal_code::not_found);
  return member_json(c, *member);
}

}  // namespace

contract::AgencyMembership member_json(request_context const& c, offices::member const& member) {
  auto const now = c.time.now();
  auto const reach = caller_reach(c);
  auto const book = c.accounts.access().book();
  auto roles = std::vector<contract::AgencyMembershipRolesItem>{};
  for (auto const& each : book->grants()) {
    if (each.holder == member.account && (!each.until || now < *each.until) &&
        (member.account == c.caller || reach.covers(each.where))) {
      roles.push_back(
          {.role = each.role, .scope = each.where.text(), .until = time_json(c, each.until)});
    }
  }
  auto const funds = c.agencies->tasks.money().balance(member.account);
  auto const last = c.accounts.customers().last_sign_in_of(member.account);
  auto const records = c.agencies->back.now();
  auto const contact = may_see_contact(c, member) ? member.contact : offices::member_contact{};
  return {.currency = ledger_currency_json(c),
          .user = member.username,
          .scope = member.where.text(),
          .status = offices::name_of(member.status),
          .types = task_type_names(member.types),
          .share = member.share,
          .offices =
              contract::list_of(records->offices_of(member.account, now), &agency::office_no::text),
          .balance = offices::to_text(funds.cash),
          .held = offices::to_text(funds.held),
          .credit = offices::to_text(member.credit),
          .low_balance = offices::to_text(records->low_balance_of(member.account)),
          .since = time_json(c, member.since),
          .operations = task_type_names(effective_operations(c.accounts, member)),
          .granted = member.is_granted,
          .managed = member.is_managed,
          .account_disabled = c.accounts.customers().is_disabled(member.account),
          .roles = std::move(roles),
          .last_sign_in_at = last ? std::optional{time_json(c, last->at)} : std::nullopt,
          .name = contract::unless_empty(contact.name),
          .company = contract::unless_empty(contact.company),
          .phone = contract::unless_empty(contact.phone)};
}

result<offices::member> stored_member(request_context const& c, account_id account) {
  auto const records = c.agencies->back.now();
  auto const* const member = records->members->find(account);
  if (member == nullptr) return refuse(refusal_code::unknown_account);
  return *member;
}

result<offices::member> member_in_path(request_context const& c) {
  return stored_member(c, TRY(subject_account(c)));
}

void add_member_endpoints(endpoint_table& table) {
  add_scoped<op::listMembers>(table, list_members);
  add_scoped<op::getMember>(table, get_member);
  add_scoped<op::getMembership>(table, get_membership);
}

}  // namespace chepiao::api::agencies
