#include "server/agency/dashboard_tasks.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "agency/service/task_words.h"
#include "platform/text/utf8.h"
#include "server/agency/task_access.h"
#include "server/agency/task_text.h"

namespace chepiao::api::cloud {
namespace {

using std::chrono::hours;
using state_counts = std::map<agency::task_state, std::uint64_t>;

constexpr auto kHoursShown = 24;
constexpr auto kRecentTasks = std::size_t{5};
constexpr auto kErrorBytesShown = std::size_t{200};

std::uint64_t tasks_in(state_counts const& counts, agency::task_state state) {
  auto const found = counts.find(state);
  return found == counts.end() ? 0 : found->second;
}

boost::json::object counts_json(state_counts const& counts,
                                agency::task_state first,
                                agency::task_state last) {
  auto out = boost::json::object{};
  for (auto i = int{std::to_underlying(first)}; i <= std::to_underlying(last); ++i) {
    auto const state = static_cast<agency::task_state>(i);
    out[code_of(state)] = tasks_in(counts, state);
  }
  return out;
}

std::uint64_t failures_in(state_counts const& counts) {
  return tasks_in(counts, agency::task_state::failed) +
         tasks_in(counts, agency::task_state::expired);
}

// A cancellation is neither a success nor a failure.
boost::json::value success_rate(state_counts const& counts) {
  auto const done = tasks_in(counts, agency::task_state::done);
  auto const all = done + failures_in(counts);
  return all == 0 ? nullptr
                  : boost::json::value(static_cast<double>(done) / static_cast<double>(all));
}

std::map<instant, state_counts> outcomes_by_hour(agency_cloud& all,
                                                 circle const& whose,
                                                 instant first) {
  auto query = bureau::figures_wish{.from = first,
                                    .until = first + hours{kHoursShown},
                                    .users = whose.users,
                                    .or_offices = whose.offices};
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

// The hour in which the operator's day began.
instant start_of_today(agency_cloud const& all, instant now) {
  auto const offset = all.with.catalog.current()->schedule().operator_offset(now);
  return std::chrono::ceil<hours>(std::chrono::floor<std::chrono::days>(now + offset) - offset);
}

// Exact percentiles of a bounded sample: the hourly sums hold only totals.
boost::json::value latency_json(agency_cloud& all, bureau::task_filter filter, instant from) {
  filter.states = {agency::task_state::done};
  filter.from = from;
  auto took = std::vector<milliseconds>{};
  for (auto const& task : all.tasks.tasks().list(filter, {.limit = bureau::kPageMax}).rows) {
    took.push_back(task.ended_at.value_or(task.since) - task.created_at);
  }
  if (took.empty()) {
    return nullptr;
  }
  std::ranges::sort(took);
  auto const percentile = [&](std::size_t percent) {
    return took.at((took.size() * percent + 99) / 100 - 1).count();
  };
  return boost::json::object{
      {"p50_ms", percentile(50)}, {"p95_ms", percentile(95)}, {"tasks", took.size()}};
}

// The error text may name people, so it needs the permission of the task's detail.
boost::json::array recent_json(asking const& a, bureau::task_filter const& filter) {
  auto const& tasks = a.all.tasks.tasks();
  auto const detail = with_permission(a, "getTask", "getAgencyTask");
  auto out = boost::json::array{};
  for (auto const& task : tasks.list(filter, {.limit = kRecentTasks}).rows) {
    auto const report = detail && may_see(*detail, task) ? tasks.result_of(task.id) : std::nullopt;
    auto const error = report ? shortened(repaired_utf8(report->error), kErrorBytesShown) : "";
    out.push_back(boost::json::object{{"task", line_of(a.all, task)}, {"error", error}});
  }
  return out;
}

}  // namespace

result<boost::json::object> task_figures_json(asking const& a) {
  using enum agency::task_state;
  auto const whose = TRY(circle_of(a));
  auto const now = a.all.with.time.now();
  auto const first_hour = instant{std::chrono::floor<hours>(now) - hours{kHoursShown - 1}};
  auto const midnight = start_of_today(a.all, now);

  auto today = state_counts{};
  auto points = boost::json::array{};
  for (auto const& [hour, counts] : outcomes_by_hour(a.all, whose, first_hour)) {
    points.push_back(boost::json::object{{"begins", time_text(a.all, hour)},
                                         {"done", tasks_in(counts, done)},
                                         {"failed", failures_in(counts)}});
    for (auto const& [state, count] : counts) {
      today[state] += hour >= midnight ? count : 0;
    }
  }

  auto const open = a.all.tasks.tasks().open(whose.users, whose.offices);
  auto const theirs = bureau::task_filter{.users = whose.users, .or_offices = whose.offices};
  auto in_review = theirs;
  in_review.states = {manual};
  auto failures = theirs;
  failures.states = {failed, expired};
  failures.from = first_hour;
  return boost::json::object{
      {"today_begins", time_text(a.all, midnight)},
      {"today", counts_json(today, done, expired)},
      {"success_rate", success_rate(today)},
      {"latency", latency_json(a.all, theirs, first_hour)},
      {"open", counts_json(open, pending, manual)},
      {"queued", tasks_in(open, pending) + tasks_in(open, assigned) + tasks_in(open, retry_wait)},
      {"hours", std::move(points)},
      {"in_review", recent_json(a, in_review)},
      {"failures", recent_json(a, failures)}};
}

}  // namespace chepiao::api::cloud
