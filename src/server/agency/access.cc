#include "server/agency/access.h"

#include <algorithm>
#include <ranges>

#include "agency/service/cloud.h"
#include "server/agency/fields.h"

namespace chepiao::api::agencies {
namespace {

offices::reach reach_of_permission(request_context const& c, std::string_view name) {
  if (!is_for_staff(c)) return {};
  return offices::reach_of(*c.accounts.access().book(), c.caller, permission_of(name),
                           c.time.now());
}

}  // namespace

bool is_for_staff(request_context const& c) {
  return c.operation.pattern.starts_with("/api/v1/admin/");
}

offices::reach caller_reach(request_context const& c) {
  return reach_of_permission(c, c.operation.id);
}

offices::editor caller_as_editor(request_context const& c) {
  return {.who = c.caller, .over = caller_reach(c)};
}

result<offices::reach> reach_with(request_context const& c,
                                  std::string_view own,
                                  std::string_view staff) {
  auto const needed = is_for_staff(c) ? staff : own;
  // People have every permission over their own data; an API client has those of its roles.
  if ((is_for_staff(c) || c.request.caller.is_api_client) &&
      !c.accounts.access().may_somewhere(c.caller, permission_of(needed))) {
    return refuse(refusal_code::not_allowed);
  }
  return reach_of_permission(c, needed);
}

std::vector<scope> caller_scopes(request_context const& c) {
  auto const book = c.accounts.access().book();
  auto const reach = caller_reach(c);
  auto out = std::vector<scope>{};
  for (auto const& each : book->grants()) {
    if (each.holder == c.caller && reach.covers(each.where) &&
        !offices::reach{out}.covers(each.where)) {
      std::erase_if(out, [&](scope const& other) { return each.where.contains(other); });
      out.push_back(each.where);
    }
  }
  return out;
}

std::string scopes_text(std::vector<scope> const& scopes) {
  auto out = std::string{};
  for (auto const& each : scopes) {
    out += out.empty() ? "" : " ";
    out += each.text();
  }
  return out;
}

std::string audited_scopes(request_context const& c) {
  return scopes_text(caller_scopes(c));
}

std::vector<std::string> scope_names(std::string_view text) {
  auto out = std::vector<std::string>{};
  for (auto const each : std::views::split(text, ' ')) {
    out.emplace_back(each.begin(), each.end());
  }
  return out;
}

bool covers_scopes(offices::reach const& over, std::string_view text) {
  return !text.empty() && std::ranges::all_of(scope_names(text), [&](std::string const& each) {
    return over.covers(scope::parse(each).value_or(scope{}));
  });
}

result<account_id> member_named(request_context const& c,
                                offices::reach const& reach,
                                std::string_view username) {
  auto const account = c.accounts.account_named(username);
  auto const where = account ? c.agencies->back.now()->where_is(*account) : std::nullopt;
  if (!account || !where || !reach.covers(*where)) return refuse(refusal_code::unknown_account);
  return *account;
}

result<account_id> subject_account(request_context const& c) {
  return is_for_staff(c) ? member_named(c, caller_reach(c), c.path()) : c.caller;
}

result<record_owners> listed_owners(request_context const& c, offices::reach const& reach) {
  if (!is_for_staff(c)) return record_owners{.users = {c.caller}};
  auto out = record_owners{};
  if (auto const name = c.request.query_value("user")) {
    out.users.push_back(TRY(member_named(c, reach, *name)));
    return out;
  }
  if (reach.is_everywhere()) return out;
  auto const records = c.agencies->back.now();
  for (auto const* const each : records->members_within(reach)) {
    out.users.push_back(each->account);
  }
  for (auto const& [account, where] : records->members->former) {
    if (reach.covers(where)) out.users.push_back(account);
  }
  if (out.users.empty()) out.users.push_back(account_id{0});  // nobody
  for (auto const* const each : records->offices_within(reach)) {
    if (records->administers_all(reach, each->number)) out.offices.push_back(each->number);
  }
  for (auto const* const each : records->terminals->assigned_to(c.caller)) {
    if (records->is_assigned_to(reach, each->id)) out.terminals.push_back(each->id);
  }
  return out;
}

std::optional<scope> where_user_is(offices::records const& records, account_id user) {
  auto const deleted = records.members->former.find(user);
  return deleted != records.members->former.end() ? deleted->second : records.where_is(user);
}

bool may_see(request_context const& c, offices::reach const& reach, bureau::task_row const& task) {
  if (!is_for_staff(c)) return task.user == c.caller;
  auto const records = c.agencies->back.now();
  auto const user_at = where_user_is(*records, task.user);
  return reach.is_everywhere() || (user_at && reach.covers(*user_at)) ||
         records->oversees(reach, task.office, task.terminal);
}

result<bureau::task_row> visible_task(request_context const& c, std::string_view id) {
  auto const number = id_in<agency::task_id>(id);
  auto const task = number ? c.agencies->tasks.tasks().find(*number) : std::nullopt;
  if (!task || !may_see(c, caller_reach(c), *task)) return refuse(refusal_code::unknown_job);
  return *task;
}

result<offices::api_config> visible_key(request_context const& c, std::string_view key_id) {
  auto const number = number_in(key_id);
  auto const records = c.agencies->back.now();
  auto const* const key = number ? records->configs->find(*number) : nullptr;
  if (key == nullptr) return refuse(refusal_code::not_found);
  auto const where = records->where_is(key->user).value_or(scope{});
  if (key->user != c.caller && !caller_reach(c).covers(where))
    return refuse(refusal_code::not_found);
  return *key;
}

std::vector<offices::terminal const*> visible_terminals(request_context const& c,
                                                        offices::reach const& reach,
                                                        offices::records const& records) {
  if (is_for_staff(c)) return records.terminals_within(reach);
  auto out = std::vector<offices::terminal const*>{};
  for (auto const office : records.offices_of(c.caller, c.time.now())) {
    auto const terminals = records.terminals->serving(c.caller, office);
    out.insert(out.end(), terminals.begin(), terminals.end());
  }
  return out;
}

}  // namespace chepiao::api::agencies
