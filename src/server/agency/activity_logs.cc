#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "agency/service/cloud.h"
#include "agency/signing/fault.h"
#include "contract/agency_account.h"
#include "contract/agency_activity.h"
#include "contract/agency_admin_activity.h"
#include "contract/agency_admin_members.h"
#include "identity/accounts/customer.h"
#include "identity/audit_log/audit_search.h"
#include "platform/text/text.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/common/logged_request.h"
#include "server/endpoint/paging.h"

// The logs of API calls and of operations, each limited to what the caller may see.

namespace chepiao::api::agencies {
namespace {

contract::AgencyCallsCallsItem api_call_json(request_context const& c,
                                             cloud::logged_call const& call) {
  auto const faults = signing::fault_table();
  auto const fault = std::ranges::find(faults, call.fault, &signing::fault_row::name);
  auto const records = c.agencies->back.now();
  auto const* const key = records->configs->find(call.config);
  return {
      .call_id = std::to_string(call.number),
      .at = time_json(c, call.at),
      .user = member_name(c, call.user),
      .key_id = std::to_string(call.config),
      .key_name = contract::unless_empty(key != nullptr ? key->details.name : ""),
      .operation = call.operation,
      .request_id = call.request_id,
      .peer = call.peer,
      .parameters = call.parameters,
      .code = call.code,
      .true_code = call.true_code,
      .fault = contract::unless_empty(call.fault),
      .fault_zh = contract::unless_empty(fault != faults.end() ? fault->text_zh : call.reason_zh),
      .fault_en = contract::unless_empty(fault != faults.end() ? fault->text_en : call.reason_en),
      .field = contract::unless_empty(call.field),
      .task_id = contract::unless_empty(call.task),
      .milliseconds = call.took.count()};
}

result<contract::AgencyCalls> list_api_calls(request_context const& c,
                                             result<contract::AgencyCallQuery> const& input) {
  auto filter = cloud::call_filter{.users = TRY(listed_owners(c, caller_reach(c))).users};
  auto const query = TRY(input);
  if (auto const key = TRY(parsed_if(query.key, number_in, "key"))) filter.keys = {*key};
  filter.operation = query.operation.value_or("");
  filter.request_id = trimmed(query.request_id.value_or(""));
  if (query.outcome) filter.is_refused = *query.outcome == "refused";
  filter.from = instant_of(query.from);
  filter.until = instant_of(query.until);
  auto const place = TRY(page_at(query.before, query.limit));
  auto page = paginate(
      c.agencies->calls.find(filter, place.before, place.limit + 1), {query.limit},
      [&](auto const& call) { return api_call_json(c, call); },
      [](auto const& call) { return std::to_string(call.number); });
  return contract::AgencyCalls{.calls = std::move(page.items), .next = page.next};
}

bool covers_member(request_context const& c, offices::reach const& reach, account_id account) {
  auto const where = c.agencies->back.now()->where_is(account);
  return where && reach.covers(*where);
}

// A staff action is recorded with the scopes that its author had at the time, in `asked`. One that
// an older release recorded has none, and only its author and a super admin see it.
bool shows_audit_entry(request_context const& c,
                       offices::reach const& reach,
                       logbook_entry const& entry) {
  auto const is_by_staff = entry.what.contains(" /api/v1/admin/agency/");
  if (!is_by_staff && !entry.what.contains(" /api/v1/agency/") &&
      !entry.what.contains(" /api/v1/agent/")) {
    return false;
  }
  if (entry.what.starts_with("POST /api/v1/admin/agency/task-searches"))
    return false;  // this log is of changes
  if (entry.who == c.caller || reach.is_everywhere()) return true;
  return is_by_staff ? covers_scopes(reach, entry.asked) : covers_member(c, reach, entry.who);
}

// The only account whose entries are listed. The name may be of an administrator who is no member.
result<std::optional<account_id>> audited_actor(request_context const& c,
                                                offices::reach const& reach,
                                                optional_text const& name) {
  if (!is_for_staff(c)) return c.caller;
  if (!name) return std::nullopt;
  auto const actor = c.accounts.account_named(trimmed(*name));
  if (!actor) return refuse(refusal_code::unknown_account);
  auto const book = c.accounts.access().book();
  auto const is_own_staff = std::ranges::any_of(book->grants(), [&](grant const& each) {
    return each.holder == *actor && reach.covers(each.where);
  });
  if (!is_own_staff && !reach.is_everywhere() && !covers_member(c, reach, *actor)) {
    return refuse(refusal_code::unknown_account);
  }
  return actor;
}

// The permission of a logged request, whose title says in words what was done.
std::optional<permission> permission_of_request(std::string_view what) {
  auto const request = parse_logged_request(what);
  if (!request) return std::nullopt;
  auto const* const operation = request->operation;
  // The log shows top-ups and deletions of users by their path.
  if (operation->audit == contract::audit_mode::status_only) return std::nullopt;
  return permission_named(operation->id);
}

// The audit log cannot be erased, so it holds ids, and the names are looked up for each reader.
std::string with_names(request_context const& c, std::string_view outcome) {
  auto const records = c.agencies->back.now();
  auto out = std::string{};
  while (!outcome.empty()) {
    auto const word = outcome.substr(0, std::max<std::size_t>(outcome.find_first_of(" ,:;"), 1));
    auto name = std::string{};
    if (auto const account = parse_customer_id(word)) {
      name = c.accounts.username_of(*account).value_or("");
    } else if (auto const id = id_in<agency::terminal_id>(word); id && out.ends_with("terminal ")) {
      name = office_and_pid(*records, *id);
    }
    out += name.empty() ? word : name;
    outcome.remove_prefix(word.size());
  }
  return out;
}

contract::AgencyOperationsOperationsItem audit_entry_json(request_context const& c,
                                                          logbook_entry const& entry) {
  auto const space = entry.what.find(' ');
  auto out = contract::AgencyOperationsOperationsItem{
      .entry_id = std::to_string(entry.number),
      .at = time_json(c, entry.at),
      .user = c.accounts.username_of(entry.who).value_or(""),
      .peer = entry.peer,
      .method = entry.what.substr(0, space),
      .path = entry.what.substr(space + 1),
      .status = entry.status,
      .outcome = entry.outcome,
      .details = with_names(c, entry.outcome)};
  if (auto const needed = permission_of_request(entry.what)) {
    out.title_zh = row_of(*needed).text_zh;
    out.title_en = row_of(*needed).text_en;
  }
  return out;
}

result<contract::AgencyOperations> list_operations(request_context const& c,
                                                   contract::AgencyOperationQuery const& query) {
  auto const reach = caller_reach(c);
  auto const place = TRY(page_at(query.before, query.limit));
  auto filter = audit_query{
      .path_part = "/agen",  // agency and agent
      .before = place.before,
      .limit = place.limit,
      .accepts = [&](logbook_entry const& each) { return shows_audit_entry(c, reach, each); }};
  filter.who = TRY(audited_actor(c, reach, query.user));
  if (query.outcome) filter.is_refused = *query.outcome == "refused";
  filter.from = instant_of(query.from);
  filter.until = instant_of(query.until);
  auto const found = search_audit_log(c.data_folder, filter);
  return contract::AgencyOperations{.operations = rows_json(c, found.entries, audit_entry_json),
                                    .next = cursor_json(found.next)};
}

}  // namespace

void add_activity_log_endpoints(endpoint_table& table) {
  add_scoped<op::listCalls, op::listMemberCalls>(table, list_api_calls);
  add_scoped<op::listOwnOperations, op::listAgencyOperations>(table, list_operations);
}

}  // namespace chepiao::api::agencies
