#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "agency/service/task_words.h"
#include "agency/tasks/list_limits.h"
#include "catalog/timetable/zone_time.h"
#include "server/agency/endpoints.h"
#include "server/agency/task_text.h"
#include "server/agency/wanted_rows.h"

// Sums over users' tasks.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

// In the order of the enum.
constexpr auto kDimensionNames = std::to_array<std::string_view>(
    {"hour", "day", "user", "terminal", "office", "type", "source", "outcome", "week", "month"});
static_assert(kDimensionNames.size() == bureau::kDimensions);

// "day,type"
result<std::bitset<bureau::kDimensions>> dimensions_in(std::string_view text) {
  auto out = std::bitset<bureau::kDimensions>{};
  while (!text.empty()) {
    auto const name = text.substr(0, text.find(','));
    auto const at = std::ranges::find(kDimensionNames, name);
    if (at == kDimensionNames.end()) return refuse(refusal_code::invalid_field, "by");
    out.set(static_cast<std::size_t>(at - kDimensionNames.begin()));
    text.remove_prefix(std::min(name.size() + 1, text.size()));
  }
  return out;
}

result<bureau::local_calendar> calendar_named(std::string_view name) {
  auto const* const zone = find_zone(std::string{name});
  if (zone == nullptr) return refuse(refusal_code::invalid_field, "zone");
  return bureau::local_calendar{
      .offset_at = [zone](instant at) { return utc_offset_at(*zone, at); },
      .day_start = [zone](service_day day) { return calendar_day_start(*zone, day); }};
}

json::object told_of(asking const& a,
                     bureau::figures_wish const& wanted,
                     bureau::figures_row const& r) {
  auto out = json::object{{"tasks", r.tasks},
                          {"attempts", r.attempts},
                          {"tickets", r.tickets},
                          {"fee", offices::to_text(r.fee)},
                          {"fare", offices::to_text(r.fare)},
                          {"begun", r.begun},
                          {"waited_ms", r.waited.count()},
                          {"worked_ms", r.worked.count()}};
  if (r.begins) {
    out["begins"] = wanted.zone
                        ? json::value(to_rfc3339(*r.begins, wanted.zone->offset_at(*r.begins)))
                        : time_text(a.all, r.begins);
  }
  if (r.user) out["user"] = a.all.with.people.username_of(*r.user).value_or("");
  if (r.terminal) out["terminal_id"] = text_of(*r.terminal);
  if (r.office) out["office"] = *r.office;
  if (r.type) out["type"] = offices::name_of(*r.type);
  if (r.source) out["source"] = name_of(*r.source);
  if (r.outcome) out["outcome"] = code_of(*r.outcome);
  return out;
}

}  // namespace

result<bureau::figures_wish> figures_wanted(asking const& a) {
  auto const whose = TRY(circle_of(a));
  auto const now = a.all.with.time.now();
  auto out = bureau::figures_wish{.users = whose.users, .or_offices = whose.offices};
  out.from = TRY(time_in_query(a.request, "from")).value_or(now - std::chrono::days{1});
  out.until = TRY(time_in_query(a.request, "until")).value_or(now + std::chrono::hours{1});
  out.by = TRY(dimensions_in(a.request.query_value("by").value_or("")));
  if (auto const terminal = a.request.query_value("terminal")) {
    auto const id = id_in<agency::terminal_id>(*terminal);
    if (!id) return refuse(refusal_code::invalid_field, "terminal");
    out.terminals = {*id};
  }
  if (auto const office = a.request.query_value("office")) {
    out.office = agency::office_no::parse(*office);
    if (!out.office) return refuse(refusal_code::invalid_field, "office");
  }
  if (auto const type = a.request.query_value("type")) {
    out.type = offices::task_type_named(*type);
    if (!out.type) return refuse(refusal_code::invalid_field, "type");
  }
  if (auto const outcome = a.request.query_value("outcome")) {
    out.outcome = state_named(*outcome);
    if (!out.outcome) return refuse(refusal_code::invalid_field, "outcome");
  }
  if (auto const zone = a.request.query_value("zone")) {
    out.zone = TRY(calendar_named(*zone));
  }
  return out;
}

result<told> get_statistics(asking const& a) {
  auto const wanted = TRY(figures_wanted(a));
  auto out = json::array{};
  for (auto const& each : a.all.tasks.statistics().sum(wanted)) {
    out.push_back(told_of(a, wanted, each));
  }
  return told{.body =
                  json::object{{"rows", out}, {"more", out.size() >= bureau::kStatisticsRowsMax}}};
}

}  // namespace chepiao::api::cloud
