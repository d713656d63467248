#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "agency/service/cloud.h"
#include "agency/tasks/disruption_store.h"
#include "agency/tasks/list_limits.h"
#include "contract/agency_admin_activity.h"
#include "contract/agency_callbacks.h"
#include "platform/base/await_result.h"
#include "platform/base/enum_table.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"

// Callbacks, their delivery attempts, and failing callback endpoints.

namespace chepiao::api::agencies {
namespace {

// In the order of the enum.
constexpr auto kCallbackStates =
    std::to_array<std::string_view>({"waiting", "delivered", "given_up", "stopped"});

contract::AgencyCallbackSummary callback_json(request_context const& c,
                                              bureau::callback_row const& row) {
  auto const id = bureau::disruption_of_callback(row.task);
  auto const disruption = id ? c.agencies->tasks.disruptions().find(*id) : std::nullopt;
  return {.task_id = text_of(row.task),
          .disruption_id = id ? optional_text{std::to_string(*id)} : optional_text{},
          .reference = disruption ? optional_text{disruption->reference} : optional_text{},
          .user = member_name(c, row.user),
          .url = row.url,
          .last_status = row.last_status,
          .state = enum_entry(kCallbackStates, row.state),
          .attempts = row.attempts,
          .created_at = time_json(c, row.created_at),
          .next_at = time_json(c, row.next_at)};
}

result<bureau::callback_row> callback_in(request_context const& c) {
  auto const id = id_in<agency::task_id>(c.path());
  auto const found = id ? c.agencies->tasks.callbacks().find(*id) : std::nullopt;
  if (!found) return refuse(refusal_code::unknown_message);
  auto const where = c.agencies->back.now()->where_is(found->user).value_or(scope{});
  return found->user == c.caller || caller_reach(c).covers(where)
             ? result<bureau::callback_row>{*found}
             : refuse(refusal_code::unknown_message);
}

result<contract::AgencyCallbacks> list_callbacks(
    request_context const& c, result<contract::AgencyCallbackQuery> const& input) {
  auto filter = bureau::callback_filter{.users = TRY(listed_owners(c, caller_reach(c))).users};
  auto const query = TRY(input);
  filter.state =
      TRY(parsed_if(query.state, enum_parser<bureau::callback_state>(kCallbackStates), "state"));
  filter.is_of_disruption = query.about == "disruptions";
  auto const place = TRY(page_at(query.before, query.limit));
  auto const found = c.agencies->tasks.callbacks().list(filter, place);
  return contract::AgencyCallbacks{.callbacks = rows_json(c, found.rows, callback_json),
                                   .next = cursor_json(found.next)};
}

result<contract::AgencyCallback> get_callback(request_context const& c) {
  auto const found = TRY(callback_in(c));
  auto out = contract::AgencyCallback{.base = callback_json(c, found), .tries = {}};
  for (auto const& each : c.agencies->tasks.callbacks().attempts(found.task)) {
    out.tries.push_back({.number = each.number,
                         .at = time_json(c, each.at),
                         .status = each.status,
                         .said = each.said});
  }
  out.more = out.tries.size() >= bureau::kListRowsMax;
  return out;
}

result<void> replay_callback(request_context const& c) {
  auto const found = TRY(callback_in(c));
  c.audit_summary = "callback of task " + c.path() + ": sent again";
  return await_result<void>(
      [&](auto done) { c.agencies->tasks.callbacks().replay(found.task, std::move(done)); });
}

result<contract::AgencyReplay> replay_callbacks(request_context const& c,
                                                result<contract::AgencyReplayWish> const& input) {
  auto const user = TRY(subject_account(c));
  auto const body = TRY(input);
  if (body.until.at <= body.from.at) return refuse(refusal_code::invalid_field, "until");
  auto const count = TRY(await_result<std::uint64_t>([&](auto done) {
    c.agencies->tasks.callbacks().replay(user, body.from.at, body.until.at, std::move(done));
  }));
  c.audit_summary = std::to_string(count) + " callbacks: sent again";
  return contract::AgencyReplay{.callbacks = count};
}

result<contract::AgencyEndpoints> list_failing_endpoints(request_context const& c) {
  auto const owners = TRY(listed_owners(c, caller_reach(c)));
  auto out = contract::AgencyEndpoints{};
  for (auto const& each : c.agencies->tasks.callbacks().endpoints(owners.users)) {
    out.endpoints.push_back({.user = member_name(c, each.user),
                             .url = each.url,
                             .failing_since = time_json(c, each.failing_since),
                             .disabled_at = time_json(c, each.disabled_at)});
  }
  out.more = out.endpoints.size() >= bureau::kListRowsMax;
  return out;
}

result<void> enable_callback_endpoint(request_context const& c,
                                      result<contract::AgencyEndpoint> const& input) {
  auto const user = TRY(subject_account(c));
  auto const body = TRY(input);
  c.audit_summary = "callback endpoint: enabled";
  return await_result<void>(
      [&](auto done) { c.agencies->tasks.callbacks().enable(user, body.url, std::move(done)); });
}

}  // namespace

void add_callback_endpoints(endpoint_table& table) {
  add_scoped<op::listCallbacks, op::listMemberCallbacks>(table, list_callbacks);
  add_scoped<op::getCallback, op::getMemberCallback>(table, get_callback);
  add_scoped<op::replayCallback, op::replayMemberCallback>(table, replay_callback);
  add_scoped<op::replayCallbacks, op::replayMemberCallbacks>(table, replay_callbacks);
  add_scoped<op::listEndpoints, op::listMemberEndpoints>(table, list_failing_endpoints);
  add_scoped<op::enableEndpoint, op::enableMemberEndpoint>(table, enable_callback_endpoint);
}

}  // namespace chepiao::api::agencies
