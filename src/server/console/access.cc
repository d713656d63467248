#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <utility>
#include <vector>

#include "contract/access.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/api_clients.h"
#include "identity/accounts/form.h"
#include "platform/text/json_fields.h"
#include "platform/text/scan.h"
#include "server/common/create_only.h"
#include "server/common/permissions_json.h"
#include "server/console/endpoints.h"
#include "server/console/staff_security.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

// The value is the number of a new grant.
async_result<std::uint64_t> change_access(request_context const& c, access_change change) {
  return async_result<std::uint64_t>::from(
      [&](auto done) { c.accounts.access().change(std::move(change), c.caller, std::move(done)); });
}

async_result<void> remove_access(request_context const& c, access_change change) {
  return change_access(c, std::move(change)).then([](std::uint64_t) { return result<void>{}; });
}

contract::Role role_json(role const& shown) {
  return {.name = shown.name,
          .title_zh = shown.title_zh,
          .title_en = shown.title_en,
          .standard = shown.is_standard,
          .permissions = permissions_json(shown.may),
          .requires_second_factor = shown.requires_second_factor};
}

contract::Permission permission_json(permission_row const& row) {
  return {.name = row.name,
          .text_zh = row.text_zh,
          .text_en = row.text_en,
          .scoped = row.over == permission_row::reach::part};
}

result<contract::Role> find_role(request_context const& c) {
  auto const state = c.accounts.access().book();
  auto const found = state->roles().find(c.path());
  if (found == state->roles().end()) return refuse(refusal_code::unknown_role);
  return role_json(found->second);
}

std::string role_snapshot(request_context const& c) {
  auto const found = find_role(c);
  return found ? contract::to_json(*found) : "";
}

std::vector<contract::PermissionGroup> permission_groups() {
  struct group {
    char const* name;
    char const* zh;
    char const* en;
    std::initializer_list<char const*> members;
  };
  static group const kGroups[] = {
#include "contract/permission_groups.inc"
  };
  return contract::list_of(kGroups, [](group const& each) {
    return contract::PermissionGroup{each.name, each.zh, each.en, contract::list_of(each.members)};
  });
}

result<contract::Roles> list_roles(request_context const& c) {
  auto const state = c.accounts.access().book();
  return contract::Roles{
      .roles = contract::list_of(state->roles(),
                                 [](auto const& each) { return role_json(each.second); }),
      .permissions = contract::list_of(permission_table(), permission_json),
      .groups = permission_groups()};
}

async_result<contract::Role> save_role(request_context const& c, contract::NewRole const& body) {
  if (body.permissions.size() > permission_table().size()) {
    return refuse(refusal_code::invalid_field, "permissions");
  }
  TRY(check_create_only(c.request, find_role(c).has_value(), "name"));
  auto change = put_role{.name = c.path(), .title = body.title, .may = {}};
  for (auto i = std::size_t{0}; i < body.permissions.size(); ++i) {
    auto const known = permission_named(body.permissions[i]);
    if (!known) return refuse(refusal_code::invalid_field, path_in("permissions", i));
    change.may.set(std::to_underlying(*known));
  }
  return change_access(c, std::move(change)).then([&c](std::uint64_t) { return find_role(c); });
}

async_result<void> delete_role(request_context const& c) {
  return remove_access(c, drop_role{c.path()});
}

// Reads the database.
contract::Grant grant_json(request_context const& c, grant const& shown) {
  return {.username = c.accounts.username_of(shown.holder).value_or(""),
          .grant_id = shown.number,
          .role = shown.role,
          .scope = shown.where.text(),
          .until = c.local(shown.until)};
}

result<contract::Grant> find_grant(request_context const& c, std::uint64_t number) {
  auto const state = c.accounts.access().book();
  auto const* const found = state->find(number);
  if (found == nullptr) return refuse(refusal_code::not_found);
  return grant_json(c, *found);
}

result<give_role> grant_change(contract::NewGrant const& body) {
  auto const where = scope::parse(body.scope.value_or("/"));
  if (!where) return refuse(refusal_code::invalid_field, "scope");
  auto change = give_role{.username = body.username, .role = body.role, .where = *where};
  if (body.until) change.until = body.until->at;
  return change;
}

std::string grant_snapshot_by_path(request_context const& c) {
  auto const found = find_grant(c, parse_integer<std::uint64_t>(c.path()).value_or(0));
  return found ? contract::to_json(*found) : "";
}

std::string grant_snapshot_by_body(request_context const& c) {
  auto const body = read_input<contract::NewGrant>(c);
  if (!body) return "";
  auto const change = grant_change(*body);
  auto const state = c.accounts.access().book();
  for (auto const& each : state->grants()) {
    if (change && each.role == change->role && each.where == change->where &&
        c.accounts.username_of(each.holder) == normal_username(change->username)) {
      return contract::to_json(grant_json(c, each));
    }
  }
  return "";
}

result<contract::Grants> list_grants(request_context const& c) {
  auto const state = c.accounts.access().book();
  auto const security = staff_security{c};
  auto out = contract::Grants{};
  for (auto const& each : state->grants()) {
    if (c.accounts.access().may(c.caller, permission_of("listGrants"), each.where)) {
      out.grants.push_back(grant_json(c, each));
      security.describe(each.holder, out.grants.back());
    }
  }
  return out;
}

async_result<contract::Grant> grant_role(request_context const& c,
                                         contract::NewGrant const& body,
                                         membership_lookup const& membership_of) {
  auto change = TRY(grant_change(body));
  change.membership_of = membership_of;
  return change_access(c, std::move(change)).then([&c](std::uint64_t number) {
    return c.run_on(pool_name::readers, [&c, number] { return find_grant(c, number); });
  });
}

async_result<void> revoke_grant(request_context const& c) {
  auto const number = parse_integer<std::uint64_t>(c.path());
  if (!number) return refuse(refusal_code::not_found);
  return remove_access(c, take_role{*number});
}

contract::ApiClient api_client_json(request_context const& c, api_client const& client) {
  return {
      .client_id = client.name, .title = client.title, .created_at = c.local(client.created_at)};
}

std::string api_client_snapshot(request_context const& c) {
  auto const clients = c.accounts.clients().all();
  for (auto const& each : *clients) {
    if (each.name == c.path()) return contract::to_json(api_client_json(c, each));
  }
  return "";
}

result<contract::ApiClients> list_api_clients(request_context const& c) {
  return contract::ApiClients{contract::list_of(
      *c.accounts.clients().all(), [&](auto const& each) { return api_client_json(c, each); })};
}

async_result<contract::ClientSecret> save_api_client(request_context const& c,
                                                     contract::NewApiClient const& body) {
  TRY(check_create_only(c.request, !api_client_snapshot(c).empty(), "name"));
  auto saved = async_result<std::string>::from([&](auto done) {
    c.accounts.clients().put({.name = c.path(), .title = body.title, .by = c.caller},
                             std::move(done));
  });
  return std::move(saved).then([&c](std::string const& secret) -> result<contract::ClientSecret> {
    return contract::ClientSecret{.client_id = c.path(), .client_secret = secret};
  });
}

async_result<void> delete_api_client(request_context const& c) {
  return async_result<void>::from(
      [&](auto done) { c.accounts.clients().remove(c.path(), c.caller, std::move(done)); });
}

}  // namespace

void add_access_endpoints(endpoint_table& table, membership_lookup const& membership_of) {
  table.add<op::listRoles>(list_roles);
  table.add<op::putRole>(save_role, {role_snapshot});
  table.add<op::deleteRole>(delete_role, {role_snapshot});
  table.add<op::listGrants>(list_grants);
  table.add<op::giveRole>(
      [membership_of](request_context const& c, contract::NewGrant const& body) {
        return grant_role(c, body, membership_of);
      },
      {grant_snapshot_by_body});
  table.add<op::takeRole>(revoke_grant, {grant_snapshot_by_path});
  table.add<op::listClients>(list_api_clients);
  table.add<op::putClient>(save_api_client, {api_client_snapshot});
  table.add<op::deleteClient>(delete_api_client, {api_client_snapshot});
}

}  // namespace chepiao::api::console
