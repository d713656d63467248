#include <set>
#include <string>

#include "agency/service/cloud.h"
#include "contract/agency_account.h"
#include "contract/agency_admin_offices.h"
#include "platform/text/text.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/common/create_only.h"

// The names of branches. A branch is a scope that has a name, an office, a user or staff.

namespace chepiao::api::agencies {
namespace {

void add_branch_and_parents(std::set<std::string>& branches, std::string path) {
  while (!path.empty() && branches.insert(path).second) path.resize(path.rfind('/'));
}

result<contract::AgencyBranches> list_branches(request_context const& c) {
  auto const records = c.agencies->back.now();
  auto const book = c.accounts.access().book();
  auto const of_users =
      offices::reach_of(*book, c.caller, permission_of("listMembers"), c.time.now());
  auto const of_offices =
      offices::reach_of(*book, c.caller, permission_of("listOffices"), c.time.now());
  auto const is_managed = [&](scope const& where) {
    return of_users.covers(where) || of_offices.covers(where);
  };
  auto const& names = records->offices->branch_names;
  auto branches = std::set<std::string>{"/"};
  auto const consider = [&](scope const& where, bool is_own) {
    if (is_own || is_managed(where)) add_branch_and_parents(branches, where.text());
  };
  for (auto const& [path, name] : names) consider(scope::parse(path).value_or(scope{}), false);
  for (auto const& [number, office] : records->offices->offices) consider(office.where, false);
  for (auto const& each : book->grants()) consider(each.where, each.holder == c.caller);
  for (auto const& [user, member] : records->members->members) {
    // An applicant may have typed any scope.
    if (member.status != offices::member_status::waiting) consider(member.where, user == c.caller);
  }
  auto out = contract::AgencyBranches{};
  for (auto const& path : branches) {
    auto const named = names.find(path);
    out.branches.push_back({.scope = path,
                            .name = named != names.end() ? named->second : "",
                            .managed = is_managed(scope::parse(path).value_or(scope{}))});
  }
  return out;
}

result<void> name_branch(request_context const& c, contract::AgencyBranchName const& body) {
  auto const where = TRY(parsed(body.scope, scope::parse, "scope"));
  auto const is_named = c.agencies->back.now()->offices->branch_names.contains(where.text());
  TRY(check_create_only(c.request, is_named && caller_reach(c).covers(where), "scope"));
  auto const name = std::string{trimmed(body.name)};
  c.audit_summary =
      TRY(c.agencies->back.offices.name_branch(where, name, caller_as_editor(c))).text();
  return {};
}

}  // namespace

void add_branch_endpoints(endpoint_table& table) {
  add_scoped<op::listBranches>(table, list_branches);
  add_scoped<op::nameBranch>(table, name_branch);
}

}  // namespace chepiao::api::agencies
