#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "agency/directory/amount.h"
#include "agency/service/cloud.h"
#include "contract/agency_admin_tasks.h"
#include "contract/agency_tasks.h"
#include "platform/text/utf8.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/agency/task_json.h"
#include "server/agency/terminal_json.h"

// The agency dashboard. Each section is limited as the list behind it is, and null for a caller who
// may not see that list.

namespace chepiao::api::agencies {
namespace {

using std::chrono::hours;
using state_counts = std::map<agency::task_state, std::uint64_t>;

constexpr auto kHoursShown = 24;
constexpr auto kRecentTasks = std::size_t{5};
constexpr auto kErrorBytesShown = std::size_t{200};
constexpr auto kLowBalancesShown = std::size_t{5};
constexpr auto kCallbacksCounted = std::size_t{100};

std::map<instant, state_counts> outcomes_by_hour(agency_cloud& all,
                                                 record_owners const& whose,
                                                 instant first) {
  auto query = bureau::figures_wish{.from = first,
                                    .until = first + hours{kHoursShown},
                                    .users = whose.users,
                                    .or_offices = whose.offices,
                                    .or_terminals = whose.terminals};
  query.by.set(std::to_underlying(bureau::dimension::hour));
  query.by.set(std::to_underlying(bureau::dimension::outcome));
  auto out = std::map<instant, state_counts>{};
  for (auto i = 0; i < kHoursShown; ++i) {
    out.try_emplace(first + hours{i});
  }
  for (auto const& row : all.tasks.statistics().sum(query)) {
    if (row.begins && row.outcome) {
      out[std::max<instant>(first, std::chrono::floor<hours>(*row.begins))][*row.outcome] +=
          row.tasks;
    }
  }
  return out;
}

// Exact percentiles of a bounded sample: the hourly sums hold only totals.
std::optional<contract::AgencyDashboardTasksLatency> task_latency_json(
    request_context const& c, bureau::task_filter const& filter) {
  auto took = std::vector<milliseconds>{};
  for (auto const& task :
       c.agencies->tasks.tasks().list(filter, {.limit = bureau::kPageMax}).rows) {
    took.push_back(task.ended_at.value_or(task.since) - task.created_at);
  }
  if (took.empty()) return std::nullopt;
  std::ranges::sort(took);
  auto const percentile = [&](std::size_t percent) {
    return took.at((took.size() * percent + 99) / 100 - 1).count();
  };
  return contract::AgencyDashboardTasksLatency{
      .p50_ms = percentile(50), .p95_ms = percentile(95), .tasks = took.size()};
}

// The error text may name people, so it needs the permission of the task's detail.
std::vector<contract::AgencyRecentTask> recent_tasks_json(request_context const& c,
                                                          bureau::task_filter const& filter) {
  auto const& tasks = c.agencies->tasks.tasks();
  auto const reach = reach_with(c, "getTask", "getAgencyTask");
  return contract::list_of(tasks.list(filter, {.limit = kRecentTasks}).rows, [&](auto const& task) {
    auto const report = reach && may_see(c, *reach, task) ? tasks.result_of(task.id) : std::nullopt;
    return contract::AgencyRecentTask{
        .task = task_json(c, task),
        .error = report ? shortened(repaired_utf8(report->error), kErrorBytesShown) : ""};
  });
}

contract::AgencyDashboardTasks task_figures_json(request_context const& c,
                                                 record_owners const& owners) {
  using enum agency::task_state;
  auto const now = c.time.now();
  auto const first_hour = instant{std::chrono::floor<hours>(now) - hours{kHoursShown - 1}};
  auto const offset = c.schedule.operator_offset(now);
  auto const midnight = instant{
      std::chrono::ceil<hours>(std::chrono::floor<std::chrono::days>(now + offset) - offset)};
  auto today = state_counts{};
  auto points = std::vector<contract::AgencyDashboardTasksHoursItem>{};
  for (auto& [hour, counts] : outcomes_by_hour(*c.agencies, owners, first_hour)) {
    points.push_back({.begins = time_json(c, hour),
                      .done = counts[done],
                      .failed = counts[failed] + counts[expired]});
    for (auto const& [state, count] : counts) {
      today[state] += hour >= midnight ? count : 0;
    }
  }
  // A cancellation is neither a success nor a failure.
  auto const rated = static_cast<double>(today[done] + today[failed] + today[expired]);
  auto open = c.agencies->tasks.tasks().open(owners.users, owners.offices, owners.terminals);
  auto const filter = [&](std::vector<agency::task_state> states, std::optional<instant> from) {
    auto out = bureau::task_filter{
        .users = owners.users, .or_offices = owners.offices, .or_terminals = owners.terminals};
    out.states = std::move(states);
    out.from = from;
    return out;
  };
  return {.today_begins = time_json(c, midnight),
          .today = {.DONE = today[done],
                    .FAILED = today[failed],
                    .CANCELLED = today[cancelled],
                    .EXPIRED = today[expired]},
          .success_rate =
              rated > 0 ? std::optional{static_cast<double>(today[done]) / rated} : std::nullopt,
          .latency = task_latency_json(c, filter({done}, first_hour)),
          .open = {.PENDING = open[pending],
                   .ASSIGNED = open[assigned],
                   .RUNNING = open[running],
                   .RETRY_WAIT = open[retry_wait],
                   .UNCERTAIN = open[uncertain],
                   .MANUAL = open[manual]},
          .queued = open[pending] + open[assigned] + open[retry_wait],
          .hours = std::move(points),
          .in_review = recent_tasks_json(c, filter({manual}, std::nullopt)),
          .failures = recent_tasks_json(c, filter({failed, expired}, first_hour))};
}

// Disabled terminals do not count: nobody expects them online.
std::vector<contract::AgencyDashboardOfficesItem> office_loads_json(request_context const& c,
                                                                    offices::reach const& reach) {
  auto const records = c.agencies->back.now();
  auto numbers = is_for_staff(c)
                     ? contract::list_of(records->offices_within(reach), &offices::office::number)
                     : records->offices_of(c.caller, c.time.now());
  auto visible = std::map<agency::office_no, std::vector<offices::terminal const*>>{};
  for (auto const* const each : visible_terminals(c, reach, *records)) {
    visible[each->details.terms.office].push_back(each);
    numbers.push_back(each->details.terms.office);
  }
  std::ranges::sort(numbers);
  numbers.erase(std::ranges::unique(numbers).begin(), numbers.end());
  auto work = work_by_terminal(c);
  return contract::list_of(numbers, [&](agency::office_no number) {
    auto terminals = 0;
    auto online = 0;
    auto busy = 0;
    for (auto const* const terminal : visible[number]) {
      if (terminal->details.terms.mode == agency::terminal_mode::disabled) continue;
      auto const& row = work[terminal->id];
      ++terminals;
      if (row.is_online) ++online;
      if (row.is_online && row.running > 0) ++busy;
    }
    auto const* const office = records->offices->find(number);
    return contract::AgencyDashboardOfficesItem{.office = number.text(),
                                                .name = office != nullptr ? office->name : "",
                                                .terminals = terminals,
                                                .online = online,
                                                .busy = busy};
  });
}

contract::AgencyDashboardLowBalances low_balances_json(request_context const& c,
                                                       offices::reach const& reach) {
  auto const records = c.agencies->back.now();
  auto users = std::vector<contract::AgencyDashboardLowBalancesUsersItem>{};
  auto total = std::size_t{0};
  for (auto const& row : c.agencies->tasks.money().low_balances()) {
    auto const* const member = records->members->find(row.user);
    if (member == nullptr || member->status != offices::member_status::active ||
        !reach.covers(member->where)) {
      continue;
    }
    if (++total <= kLowBalancesShown) {
      users.push_back({.user = member->username,
                       .balance = offices::to_text(row.cash),
                       .low_balance = offices::to_text(row.mark)});
    }
  }
  return {.total = total, .users = std::move(users)};
}

contract::AgencyDashboardCallbacks callback_health_json(request_context const& c,
                                                        record_owners const& owners) {
  auto const count = [&](bureau::callback_state state) {
    return c.agencies->tasks.callbacks()
        .list({.users = owners.users, .state = state}, {.limit = kCallbacksCounted})
        .rows.size();
  };
  return {.waiting = count(bureau::callback_state::waiting),
          .given_up = count(bureau::callback_state::given_up),
          .stopped = count(bureau::callback_state::stopped),
          .counted_to = kCallbacksCounted};
}

result<contract::AgencyDashboard> get_agency_dashboard(request_context const& c) {
  auto out = contract::AgencyDashboard{};
  out.currency = ledger_currency_json(c);
  if (auto const records = c.agencies->back.now(); records->members->find(c.caller) != nullptr) {
    auto const funds = c.agencies->tasks.money().balance(c.caller);
    out.balance =
        contract::AgencyDashboardBalance{.balance = offices::to_text(funds.cash),
                                         .held = offices::to_text(funds.held),
                                         .credit = offices::to_text(funds.credit),
                                         .low = funds.cash < records->low_balance_of(c.caller)};
  }
  if (is_for_staff(c)) {
    if (auto const reach = reach_with(c, {}, "listMembers")) {
      out.low_balances = low_balances_json(c, *reach);
    }
  }
  if (auto const reach = reach_with(c, "listTasks", "listAgencyTasks")) {
    out.tasks = task_figures_json(c, TRY(listed_owners(c, *reach)));
  }
  if (auto const reach = reach_with(c, "listOwnOffices", "listTerminals")) {
    out.offices = office_loads_json(c, *reach);
  }
  if (auto const reach = reach_with(c, "listCallbacks", "listMemberCallbacks")) {
    out.callbacks = callback_health_json(c, TRY(listed_owners(c, *reach)));
  }
  return out;
}

}  // namespace

void add_dashboard_endpoints(endpoint_table& table) {
  add_scoped<op::getTaskDashboard, op::getAgencyDashboard>(table, get_agency_dashboard);
}

}  // namespace chepiao::api::agencies
