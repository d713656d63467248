#include "server/agency/activity_logs.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <boost/json.hpp>

#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "agency/signing/fault.h"
#include "agency/tasks/terminal_log.h"
#include "identity/accounts/access_control.h"
#include "identity/audit_log/audit_search.h"
#include "platform/http_server/router.h"
#include "platform/text/text.h"
#include "server/agency/routes.h"
#include "server/agency/staff_scopes.h"
#include "server/agency/task_text.h"

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

json::value text_or_null(std::string_view text) {
  return text.empty() ? json::value{} : json::value(text);
}

// `outcome=ok` or `outcome=refused`.
result<std::optional<bool>> refused_in_query(asking const& a) {
  auto const outcome = a.request.query_value("outcome");
  if (!outcome) {
    return std::nullopt;
  }
  if (*outcome != "ok" && *outcome != "refused") {
    return refuse(refusal_code::invalid_field, "outcome");
  }
  return *outcome == "refused";
}

json::object api_call_json(asking const& a, offices::records const& records, logged_call const& c) {
  auto const faults = signing::fault_table();
  auto const fault = std::ranges::find(faults, c.fault, &signing::fault_row::name);
  auto const* const key = records.configs->find(c.config);
  return {{"call_id", std::to_string(c.number)},
          {"at", time_text(a.all, c.at)},
          {"user", username_of(records, c.user)},
          {"key_id", std::to_string(c.config)},
          {"key_name", text_or_null(key != nullptr ? key->details.name : std::string{})},
          {"operation", c.operation},
          {"request_id", c.request_id},
          {"peer", c.peer},
          {"parameters", c.parameters},
          {"code", c.code},
          {"true_code", c.true_code},
          {"fault", text_or_null(c.fault)},
          {"fault_zh", text_or_null(fault != faults.end() ? fault->text_zh : "")},
          {"fault_en", text_or_null(fault != faults.end() ? fault->text_en : "")},
          {"task_id", text_or_null(c.task)},
          {"milliseconds", c.took.count()}};
}

bool administers_member(asking const& a, offices::records const& records, account_id who) {
  auto const where = records.where_is(who);
  return where && a.over.covers(*where);
}

// A staff action is recorded with the scopes that its author had at the time, in `asked`. One that
// an older release recorded has none, and only its author and a super admin see it.
bool shows_entry(asking const& a, offices::records const& records, logbook_entry const& entry) {
  auto const is_by_staff = entry.what.contains(" /api/v1/admin/agency/");
  if (!is_by_staff && !entry.what.contains(" /api/v1/agency/") &&
      !entry.what.contains(" /api/v1/agent/")) {
    return false;
  }
  if (entry.who == a.who || a.over.is_everywhere()) {
    return true;
  }
  return is_by_staff ? covers_scopes(a.over, entry.asked)
                     : administers_member(a, records, entry.who);
}

// The only account whose entries are wanted. `user` may name an administrator who is no member.
result<std::optional<account_id>> actor_in_query(asking const& a, offices::records const& records) {
  if (!is_for_staff(a)) {
    return a.who;
  }
  auto const name = a.request.query_value("user");
  if (!name) {
    return std::nullopt;
  }
  auto const who = a.all.with.people.account_named(trimmed(*name));
  if (!who) return refuse(refusal_code::unknown_account);
  auto const book = a.all.with.people.access().book();
  auto const is_own_staff = std::ranges::any_of(book->grants(), [&](grant const& each) {
    return each.holder == *who && a.over.covers(each.where);
  });
  if (!is_own_staff && !a.over.is_everywhere() && !administers_member(a, records, *who)) {
    return refuse(refusal_code::unknown_account);
  }
  return who;
}

// Finds the permission of a logged request, whose title says in words what was done.
class operation_titles {
 public:
  explicit operation_titles(agency_cloud& all) : routes_{agency_routes(all)}, router_{patterns()} {}

  permission_row const* find(std::string_view method, std::string_view path) const {
    auto const outcome = router_.find(method, path);
    auto const* const match = std::get_if<http::router::match>(&outcome);
    if (match == nullptr) {
      return nullptr;
    }
    auto const row = std::ranges::find_if(routes_, [&](route_row const& each) {
      return each.method == match->found->method && each.pattern == match->found->pattern;
    });
    auto const needed = permission_named(row->policy.access.permission);
    return needed ? &row_of(*needed) : nullptr;
  }

 private:
  std::vector<http::route> patterns() const {
    auto out = std::vector<http::route>{};
    out.reserve(routes_.size());
    for (auto const& each : routes_) {
      out.push_back({.method = each.method, .pattern = each.pattern, .handle = {}});
    }
    return out;
  }

  route_table routes_;
  http::router router_;
};

json::object operation_json(asking const& a,
                            operation_titles const& titles,
                            logbook_entry const& entry) {
  auto const space = entry.what.find(' ');
  auto const method = entry.what.substr(0, space);
  auto const path = entry.what.substr(space + 1);
  auto const* const title = titles.find(method, path);
  return {{"entry_id", std::to_string(entry.number)},
          {"at", time_text(a.all, entry.at)},
          {"user", a.all.with.people.username_of(entry.who).value_or("")},
          {"peer", entry.peer},
          {"method", method},
          {"path", path},
          {"title_zh", text_or_null(title != nullptr ? title->text_zh : "")},
          {"title_en", text_or_null(title != nullptr ? title->text_en : "")},
          {"status", entry.status},
          {"outcome", entry.outcome}};
}

// In the order of terminal_step.
constexpr auto kTerminalStepNames =
    std::to_array<std::string_view>({"changed", "online", "offline"});

// The terminals whose events the caller may see and the query selects.
result<std::vector<agency::terminal_id>> logged_terminals(asking const& a,
                                                          offices::records const& records) {
  auto visible = records.terminals_within(a.over);
  if (!is_for_staff(a)) {
    for (auto const office : records.offices_of(a.who, a.all.with.time.now())) {
      auto const there = records.terminals->of(office);
      visible.insert(visible.end(), there.begin(), there.end());
    }
  }
  if (auto const text = a.request.query_value("terminal")) {
    auto const id = id_in<agency::terminal_id>(trimmed(*text));
    if (!id) return refuse(refusal_code::invalid_field, "terminal");
    std::erase_if(visible, [&](auto const* each) { return each->id != *id; });
  }
  if (auto const text = a.request.query_value("office")) {
    auto const office = agency::office_no::parse(trimmed(*text));
    if (!office) return refuse(refusal_code::invalid_field, "office");
    std::erase_if(visible, [&](auto const* each) { return each->details.terms.office != *office; });
  }
  auto out = std::vector<agency::terminal_id>{};
  out.reserve(visible.size());
  for (auto const* const each : visible) {
    out.push_back(each->id);
  }
  return out;
}

json::object terminal_event_json(asking const& a,
                                 offices::terminal const& terminal,
                                 bureau::terminal_event_row const& event) {
  return {{"event_id", std::to_string(event.id)},
          {"at", time_text(a.all, event.at)},
          {"terminal_id", text_of(terminal.id)},
          {"office", terminal.details.terms.office.text()},
          {"pid", terminal.details.pid},
          {"name", terminal.details.name},
          {"what", kTerminalStepNames.at(std::to_underlying(event.what))},
          {"mode", offices::name_of(event.mode)}};
}

}  // namespace

result<told> list_api_calls(asking const& a) {
  auto wanted = call_filter{.users = TRY(circle_of(a)).users};
  if (auto const text = a.request.query_value("key")) {
    auto const key = number_in(*text);
    if (!key) return refuse(refusal_code::invalid_field, "key");
    wanted.keys = {*key};
  }
  wanted.operation = a.request.query_value("operation").value_or("");
  wanted.request_id = trimmed(a.request.query_value("request_id").value_or(""));
  wanted.is_refused = TRY(refused_in_query(a));
  wanted.from = TRY(time_in_query(a.request, "from"));
  wanted.until = TRY(time_in_query(a.request, "until"));
  auto const place = TRY(place_in(a.request));
  auto const found = a.all.calls.find(wanted, place.before, place.limit + 1);
  auto const records = a.all.back.now();
  auto rows = json::array{};
  for (auto const& each : found | std::views::take(place.limit)) {
    rows.push_back(api_call_json(a, *records, each));
  }
  auto const next = found.size() > place.limit ? found[place.limit - 1].number : 0;
  return told{.body = paged("calls", std::move(rows), next)};
}

result<told> list_operations(asking const& a) {
  auto const records = a.all.back.now();
  auto const place = TRY(place_in(a.request));
  auto wanted = audit_query{
      .path_part = "/agen",  // agency and agent
      .before = place.before,
      .limit = place.limit,
      .accepts = [&](logbook_entry const& each) { return shows_entry(a, *records, each); }};
  wanted.who = TRY(actor_in_query(a, *records));
  wanted.is_refused = TRY(refused_in_query(a));
  wanted.from = TRY(time_in_query(a.request, "from"));
  wanted.until = TRY(time_in_query(a.request, "until"));
  auto const found = search_audit_log(a.all.with.data_folder, wanted);
  auto const titles = operation_titles{a.all};
  auto rows = json::array{};
  for (auto const& each : found.entries) {
    rows.push_back(operation_json(a, titles, each));
  }
  return told{.body = paged("operations", std::move(rows), found.next)};
}

result<told> list_terminal_events(asking const& a) {
  auto const records = a.all.back.now();
  auto wanted = bureau::terminal_log_filter{.terminals = TRY(logged_terminals(a, *records))};
  if (auto const text = a.request.query_value("what")) {
    auto const at = std::ranges::find(kTerminalStepNames, *text);
    if (at == kTerminalStepNames.end()) return refuse(refusal_code::invalid_field, "what");
    wanted.what = static_cast<bureau::terminal_step>(at - kTerminalStepNames.begin());
  }
  wanted.from = TRY(time_in_query(a.request, "from"));
  wanted.until = TRY(time_in_query(a.request, "until"));
  auto const found = a.all.tasks.terminal_events().list(wanted, TRY(place_in(a.request)));
  auto rows = json::array{};
  for (auto const& each : found.rows) {
    rows.push_back(terminal_event_json(a, *records->terminals->find(each.terminal), each.event));
  }
  return told{.body = paged("events", std::move(rows), found.next)};
}

}  // namespace chepiao::api::cloud
