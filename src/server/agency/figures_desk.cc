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
#include "agency/service/told_by.h"
#include "agency/tasks/list_limits.h"
#include "server/agency/endpoints.h"
#include "server/agency/task_text.h"
#include "server/agency/wanted_rows.h"
#include "server/common/json_body.h"

// Notices for users, and sums over their tasks.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

// In the order of their enums.
constexpr auto kNotices = std::to_array<std::string_view>(
    {"task_done", "task_failed", "task_uncertain", "low_balance", "endpoint_disabled",
     "terminal_offline", "schedule_refused", "task_manual", "office_ending"});
constexpr auto kDimensionNames = std::to_array<std::string_view>(
    {"hour", "day", "user", "terminal", "office", "type", "source", "outcome"});
static_assert(kDimensionNames.size() == bureau::kDimensions);

json::object told_of(asking const& a, bureau::notice const& n) {
  return {{"notice_id", std::to_string(n.id)},
          {"kind", kNotices.at(std::to_underlying(n.kind))},
          {"task_id", n.task == agency::task_id{} ? json::value{} : json::value(text_of(n.task))},
          {"terminal_id",
           n.terminal == agency::terminal_id{} ? json::value{} : json::value(text_of(n.terminal))},
          {"subject", n.subject},
          {"at", time_text(a.all, n.at)},
          {"read", n.is_read}};
}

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

json::object told_of(asking const& a, bureau::figures_row const& r) {
  auto out = json::object{{"tasks", r.tasks},
                          {"attempts", r.attempts},
                          {"tickets", r.tickets},
                          {"fee", offices::to_text(r.fee)},
                          {"fare", offices::to_text(r.fare)},
                          {"begun", r.begun},
                          {"waited_ms", r.waited.count()},
                          {"worked_ms", r.worked.count()}};
  if (r.begins) out["begins"] = time_text(a.all, r.begins);
  if (r.user) out["user"] = a.all.with.people.username_of(*r.user).value_or("");
  if (r.terminal) out["terminal_id"] = text_of(*r.terminal);
  if (r.office) out["office"] = *r.office;
  if (r.type) out["type"] = offices::name_of(*r.type);
  if (r.source) out["source"] = name_of(*r.source);
  if (r.outcome) out["outcome"] = code_of(*r.outcome);
  return out;
}

}  // namespace

result<told> list_notices(asking const& a) {
  auto const only_unread = a.request.query_value("unread") == "true";
  auto const place = TRY(place_in(a.request));
  auto const found = a.all.tasks.notices().list(a.who, only_unread, place);
  auto rows = json::array{};
  for (auto const& each : found.rows) {
    rows.push_back(told_of(a, each));
  }
  auto out = paged("notices", std::move(rows), found.next);
  out.as_object()["unread"] = a.all.tasks.notices().unread(a.who);
  return told{.body = std::move(out)};
}

result<told> read_notices(asking const& a) {
  constexpr auto kNumberBytesMax = std::size_t{32};
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"up_to"}));
  auto const last = number_in(TRY(fields.text("up_to", kNumberBytesMax)));
  if (!last) return refuse(refusal_code::invalid_field, "up_to");
  auto const left = TRY(told_by<std::uint64_t>(
      [&](auto tell) { a.all.tasks.notices().mark_read(a.who, *last, std::move(tell)); }));
  return told{.body = json::object{{"unread", left}}};
}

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
  return out;
}

result<told> get_statistics(asking const& a) {
  auto const wanted = TRY(figures_wanted(a));
  auto out = json::array{};
  for (auto const& each : a.all.tasks.statistics().sum(wanted)) {
    out.push_back(told_of(a, each));
  }
  return told{.body =
                  json::object{{"rows", out}, {"more", out.size() >= bureau::kStatisticsRowsMax}}};
}

}  // namespace chepiao::api::cloud
