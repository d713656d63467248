#include "server/agency/routes.h"

#include <array>
#include <memory>
#include <utility>

#include "agency/directory/task_names.h"
#include "server/agency/cloud.h"
#include "server/agency/endpoints.h"
#include "server/agency/farewell.h"
#include "server/agency/host_socket.h"
#include "server/agency/host_typing.h"
#include "server/agency/interest.h"
#include "server/agency/terminal_calls.h"
#include "server/agency/wire_tasks.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"

namespace chepiao::api {
namespace {

using namespace cloud;

// A result of 256 KiB, and what JSON adds to it.
constexpr auto kReportBytesMax = std::size_t{1'048'576};

// What is new, as server-sent events: whoever hears of it asks for what they show.
struct watch_news {
  agency_cloud& all;
  news_board::interest (*interest_of)(agency_cloud&, account_id);
  void operator()(http::request const& request, std::unique_ptr<http::responder> reply) const {
    auto const who = account_of(all.with.people, request);
    if (!who) {
      return reply->respond(refused(who.error()));
    }
    if (auto stream = reply->stream()) {
      all.news.add(interest_of(all, *who), std::move(stream));
    }
  }
};

constexpr auto kOwn = std::to_array<native_operation>({
    {"POST", "/api/v1/tasks", publish_task},
    {"POST", "/api/v1/task-quotes", quote_task},
    {"POST", "/api/v1/task-proposals", propose_tasks},
    {"GET", "/api/v1/tasks", list_tasks},
    {"GET", "/api/v1/tasks/{id}", get_task},
    {"GET", "/api/v1/tasks/{id}/result", get_task_result},
    {"POST", "/api/v1/tasks/{id}/cancel", cancel_task, {}, true},
    {"GET", "/api/v1/terminals", list_own_terminals},
    {"GET", "/api/v1/offices", list_own_offices},
    {"GET", "/api/v1/agency/me", get_membership},
    {"POST", "/api/v1/agency/me", join},
    {"GET", "/api/v1/agency/keys", list_keys},
    {"POST", "/api/v1/agency/keys", add_key},
    {"PUT", "/api/v1/agency/keys/{id}", change_key},
    {"DELETE", "/api/v1/agency/keys/{id}", drop_key},
    {"POST", "/api/v1/agency/keys/{id}/secret", renew_secret},
    {"GET", "/api/v1/agency/calls", list_calls},
    {"POST", "/api/v1/agency/signature-checks", check_signature},
    {"GET", "/api/v1/agency/funds", list_funds},
    {"GET", "/api/v1/agency/entries", list_entries},
    {"GET", "/api/v1/agency/days", list_days},
    {"GET", "/api/v1/agency/callbacks", list_callbacks},
    {"GET", "/api/v1/agency/callbacks/{id}", get_callback},
    {"POST", "/api/v1/agency/callbacks/{id}/replay", replay_callback, {}, true},
    {"POST", "/api/v1/agency/callback-replays", replay_callbacks},
    {"GET", "/api/v1/agency/endpoints", list_endpoints},
    {"POST", "/api/v1/agency/endpoints/enable", enable_endpoint},
    {"GET", "/api/v1/agency/schedules", list_schedules},
    {"POST", "/api/v1/agency/schedules", add_schedule},
    {"PUT", "/api/v1/agency/schedules/{id}", change_schedule},
    {"DELETE", "/api/v1/agency/schedules/{id}", drop_schedule},
    {"GET", "/api/v1/agency/notices", list_notices},
    {"POST", "/api/v1/agency/notices/read", read_notices},
    {"GET", "/api/v1/agency/statistics", get_statistics},
    {.method = "GET",
     .pattern = "/api/v1/agency/exports/{name}",
     .answer = export_table,
     .is_long = true},
});

// The last column: over which part somebody has it decides what they see and change.
constexpr auto kForStaff = std::to_array<native_operation>({
    {"GET", "/api/v1/admin/agency/tasks", list_tasks, "listAgencyTasks"},
    {"GET", "/api/v1/admin/agency/tasks/{id}", get_task, "getAgencyTask"},
    {"GET", "/api/v1/admin/agency/tasks/{id}/result", get_task_result, "getAgencyTaskResult"},
    {"POST", "/api/v1/admin/agency/tasks/{id}/cancel", cancel_task, "cancelAgencyTask", true},
    {"POST", "/api/v1/admin/agency/tasks/{id}/settle", settle_task, "settleTask"},
    {"POST", "/api/v1/admin/agency/tasks/{id}/move", move_task, "moveTask"},
    {"POST", "/api/v1/admin/agency/tasks/{id}/rank", rank_task, "rankTask"},
    {"POST", "/api/v1/admin/agency/tasks/{id}/retry", retry_task, "retryTask"},
    {"GET", "/api/v1/admin/agency/terminals", list_terminals, "listTerminals"},
    {"POST", "/api/v1/admin/agency/terminals", add_terminal, "addTerminal"},
    {"GET", "/api/v1/admin/agency/terminals/{id}", get_terminal, "getTerminal"},
    {"PUT", "/api/v1/admin/agency/terminals/{id}", change_terminal, "changeTerminal"},
    {"POST", "/api/v1/admin/agency/terminals/{id}/invitation", invite_terminal, "inviteTerminal",
     true},
    {"PUT", "/api/v1/admin/agency/terminals/{id}/watch", watch_terminal, "watchTerminal", true},
    {"DELETE", "/api/v1/admin/agency/terminals/{id}/watch", unwatch_terminal, "unwatchTerminal"},
    {"GET", "/api/v1/admin/agency/terminals/{id}/screens", get_screens, "getTerminalScreens"},
    {"POST", "/api/v1/admin/agency/terminals/{id}/screens", ask_for_screen, "askForScreen", true},
    {"GET", "/api/v1/admin/agency/offices", list_offices, "listOffices"},
    {"PUT", "/api/v1/admin/agency/offices/{id}", put_office, "putOffice"},
    {"GET", "/api/v1/admin/agency/offices/{id}/users", list_office_grants, "listOfficeUsers"},
    {"PUT", "/api/v1/admin/agency/offices/{id}/users/{name}", grant_office, "grantOffice"},
    {"DELETE", "/api/v1/admin/agency/offices/{id}/users/{name}", take_office, "takeOffice"},
    {"GET", "/api/v1/admin/agency/members", list_members, "listMembers"},
    {"PUT", "/api/v1/admin/agency/members/{name}", put_member, "putMember"},
    {"GET", "/api/v1/admin/agency/members/{name}/keys", list_keys, "listMemberKeys"},
    {"POST", "/api/v1/admin/agency/members/{name}/keys", add_key, "addMemberKey"},
    {"PUT", "/api/v1/admin/agency/keys/{id}", change_key, "changeMemberKey"},
    {"DELETE", "/api/v1/admin/agency/keys/{id}", drop_key, "dropMemberKey"},
    {"POST", "/api/v1/admin/agency/keys/{id}/secret", renew_secret, "renewMemberSecret"},
    {"POST", "/api/v1/admin/agency/members/{name}/funds", change_funds, "changeFunds"},
    {"GET", "/api/v1/admin/agency/members/{name}/entries", list_entries, "listMemberEntries"},
    {"GET", "/api/v1/admin/agency/members/{name}/days", list_days, "listMemberDays"},
    {"GET", "/api/v1/admin/agency/funds", list_funds, "listMemberFunds"},
    {"GET", "/api/v1/admin/agency/calls", list_calls, "listMemberCalls"},
    {"GET", "/api/v1/admin/agency/prices", list_prices, "listPrices"},
    {"POST", "/api/v1/admin/agency/prices", add_price, "addPrice"},
    {"PUT", "/api/v1/admin/agency/prices/{id}", change_price, "changePrice"},
    {"DELETE", "/api/v1/admin/agency/prices/{id}", drop_price, "dropPrice"},
    {"GET", "/api/v1/admin/agency/settings", list_settings, "listAgencySettings"},
    {"PUT", "/api/v1/admin/agency/settings/{name}", set_setting, "setAgencySetting"},
    {"DELETE", "/api/v1/admin/agency/settings/{name}", clear_setting, "clearAgencySetting"},
    {"GET", "/api/v1/admin/agency/callbacks", list_callbacks, "listMemberCallbacks"},
    {"GET", "/api/v1/admin/agency/callbacks/{id}", get_callback, "getMemberCallback"},
    {"POST", "/api/v1/admin/agency/callbacks/{id}/replay", replay_callback, "replayMemberCallback",
     true},
    {"POST", "/api/v1/admin/agency/members/{name}/callback-replays", replay_callbacks,
     "replayMemberCallbacks"},
    {"GET", "/api/v1/admin/agency/statistics", get_statistics, "getAgencyStatistics"},
    {.method = "GET",
     .pattern = "/api/v1/admin/agency/exports/{name}",
     .answer = export_table,
     .over = "exportAgencyTable",
     .is_long = true},
});

}  // namespace

std::vector<http::route> signed_agency_routes(agency_cloud& all) {
  auto out = std::vector<http::route>{
      {"GET", "/api/task_status", tell_status{all}},
      {"POST", "/api/task_status", tell_status{all}, kBodyBytesMax},
      {"POST", "/api/get_task", give_task{all}, kBodyBytesMax},
      {"POST", "/api/report_result", take_report{all}, kReportBytesMax},
      {"POST", "/api/v1/agent/enrol", enrol_terminal{all}, kBodyBytesMax},
      {"POST", "/api/v1/agent/register", register_terminal{all}, kBodyBytesMax},
      {"POST", "/api/v1/agent/heartbeat", take_heartbeat{all}, kBodyBytesMax},
      {"PUT", "/api/v1/agent/tasks/{id}/result", take_part{all}, bureau::kInlineMax},
      {"POST", "/api/v1/agent/host/commands", type_as_terminal{all}, kBodyBytesMax},
  };
  for (auto i = 0; i < agency::kTaskTypes; ++i) {
    auto const type = static_cast<agency::task_type>(i);
    out.push_back({"POST", "/api/" + std::string{offices::name_of(type)}, publish_signed{all, type},
                   kBodyBytesMax});
  }
  return out;
}

std::vector<http::route> agency_routes(agency_cloud& all) {
  auto out = std::vector<http::route>{
      {"GET", "/api/v1/agency/events", watch_news{all, interest_of_user}},
      {"GET", "/api/v1/admin/agency/events", watch_news{all, interest_of_staff}},
      {"POST", "/api/v1/host/sessions/{name}/commands", type_as_user{all}, kBodyBytesMax},
      {"GET", "/api/v1/host/sessions/{name}/socket", type_over_socket{all}},
  };
  for (auto const& each : kOwn) {
    out.push_back(route_of(all, each));
  }
  for (auto const& each : kForStaff) {
    out.push_back(route_of(all, each));
  }
  return out;
}

http::route with_agency_farewell(http::route plain, agency_cloud& all) {
  return with_farewell(std::move(plain), all);
}

}  // namespace chepiao::api
