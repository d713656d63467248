#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "agency/service/told_by.h"
#include "agency/tasks/list_limits.h"
#include "server/agency/endpoints.h"
#include "server/agency/task_text.h"
#include "server/common/json_body.h"

// Callbacks and what became of them.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

// In the order of the enum.
constexpr auto kCallbackStates =
    std::to_array<std::string_view>({"waiting", "delivered", "given_up", "stopped"});

json::object told_of(asking const& a, bureau::callback_row const& row) {
  return {{"task_id", text_of(row.task)},
          {"user", username_of(*a.all.back.now(), row.user)},
          {"url", row.url},
          {"last_status", row.last_status ? json::value(*row.last_status) : json::value{}},
          {"state", kCallbackStates.at(std::to_underlying(row.state))},
          {"attempts", row.attempts},
          {"created_at", time_text(a.all, row.created_at)},
          {"next_at", time_text(a.all, row.next_at)}};
}

result<bureau::callback_row> callback_in(asking const& a) {
  auto const id = id_in<agency::task_id>(a.capture());
  auto const found = id ? a.all.tasks.callbacks().find(*id) : std::nullopt;
  if (!found) return refuse(refusal_code::unknown_message);
  auto const where = a.all.back.now()->where_is(found->user).value_or(scope{});
  return found->user == a.who || a.over.covers(where) ? result<bureau::callback_row>{*found}
                                                      : refuse(refusal_code::unknown_message);
}

}  // namespace

result<told> list_callbacks(asking const& a) {
  auto const whose = TRY(circle_of(a));
  auto wanted = bureau::callback_filter{.users = whose.users};
  if (auto const state = a.request.query_value("state")) {
    auto const at = std::ranges::find(kCallbackStates, *state);
    if (at == kCallbackStates.end()) return refuse(refusal_code::invalid_field, "state");
    wanted.state = static_cast<bureau::callback_state>(at - kCallbackStates.begin());
  }
  auto const place = TRY(place_in(a.request));
  auto const found = a.all.tasks.callbacks().list(wanted, place);
  auto rows = json::array{};
  for (auto const& each : found.rows) {
    rows.push_back(told_of(a, each));
  }
  return told{.body = paged("callbacks", std::move(rows), found.next)};
}

result<told> get_callback(asking const& a) {
  auto const found = TRY(callback_in(a));
  auto out = told_of(a, found);
  auto tries = json::array{};
  for (auto const& each : a.all.tasks.callbacks().attempts(found.task)) {
    tries.push_back(json::object{{"number", each.number},
                                 {"at", time_text(a.all, each.at)},
                                 {"status", each.status},
                                 {"said", each.said}});
  }
  out["tries"] = tries;
  out["more"] = tries.size() >= bureau::kListRowsMax;
  return told{.body = out};
}

result<told> replay_callback(asking const& a) {
  auto const found = TRY(callback_in(a));
  TRY(told_by<void>(
      [&](auto tell) { a.all.tasks.callbacks().replay(found.task, std::move(tell)); }));
  return told{.changed = "callback of task " + a.capture() + ": sent again"};
}

result<told> replay_callbacks(asking const& a) {
  auto const user = a.request.captures.empty() ? a.who : TRY(member_named(a, a.capture()));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"from", "until"}));
  constexpr auto kTimeMax = std::size_t{40};
  auto const from = parse_rfc3339(TRY(fields.text("from", kTimeMax)));
  if (!from) return refuse(refusal_code::invalid_field, "from");
  auto const until = parse_rfc3339(TRY(fields.text("until", kTimeMax)));
  if (!until || *until <= *from) return refuse(refusal_code::invalid_field, "until");
  auto const count = TRY(told_by<std::uint64_t>(
      [&](auto tell) { a.all.tasks.callbacks().replay(user, *from, *until, std::move(tell)); }));
  return told{.body = json::object{{"callbacks", count}},
              .changed = std::to_string(count) + " callbacks: sent again"};
}

result<told> list_endpoints(asking const& a) {
  auto out = json::array{};
  auto const records = a.all.back.now();
  for (auto const& each : a.all.tasks.callbacks().endpoints(TRY(circle_of(a)).users)) {
    out.push_back(json::object{{"user", username_of(*records, each.user)},
                               {"url", each.url},
                               {"failing_since", time_text(a.all, each.failing_since)},
                               {"disabled_at", time_text(a.all, each.disabled_at)}});
  }
  return told{.body =
                  json::object{{"endpoints", out}, {"more", out.size() >= bureau::kListRowsMax}}};
}

result<told> enable_endpoint(asking const& a) {
  auto const user = a.request.captures.empty() ? a.who : TRY(member_named(a, a.capture()));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"url"}));
  auto const url = std::string{TRY(fields.text("url", bureau::kCallbackUrlMax))};
  TRY(told_by<void>(
      [&](auto tell) { a.all.tasks.callbacks().enable(user, url, std::move(tell)); }));
  return told{.changed = "callback endpoint: enabled"};
}

}  // namespace chepiao::api::cloud
