#include <algorithm>
#include <ranges>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "agency/service/publishing.h"
#include "agency/service/task_words.h"
#include "agency/service/told_by.h"
#include "platform/text/text.h"
#include "server/agency/endpoints.h"
#include "server/agency/task_access.h"
#include "server/agency/task_callback.h"
#include "server/agency/task_detail.h"
#include "server/agency/task_text.h"
#include "server/agency/wanted_rows.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"

// Tasks, as their users and those who look after them see them.

namespace chepiao::api::cloud {
namespace {

// One value of a list in the query, if it is there.
template <typename What, typename Read>
result<std::vector<What>> one_of(asking const& a, std::string_view name, Read read) {
  auto const text = a.request.query_value(name);
  if (!text) {
    return std::vector<What>{};
  }
  auto const value = read(*text);
  return value ? result<std::vector<What>>{{*value}}
               : refuse(refusal_code::invalid_field, std::string{name});
}

template <typename What>
result<std::optional<What>> named(asking const& a, std::string_view name) {
  auto const all = TRY(one_of<What>(
      a, name, [](std::string_view text) { return What::parse(upper_case(trimmed(text))); }));
  return all.empty() ? std::nullopt : std::optional{all.front()};
}

// `state` names one and `states` several, with commas; a task must be in any of them.
result<std::vector<agency::task_state>> states_in_query(asking const& a) {
  auto out = TRY(one_of<agency::task_state>(a, "state", &state_named));
  auto const list = a.request.query_value("states");
  if (!list) {
    return out;
  }
  for (auto const name : std::views::split(std::string_view{*list}, ',')) {
    auto const state = state_named(std::string_view{name.begin(), name.end()});
    if (!state) return refuse(refusal_code::invalid_field, "states");
    if (std::ranges::count(out, *state) == 0) {
      out.push_back(*state);
    }
  }
  return out;
}

}  // namespace

result<bureau::task_row> task_in(asking const& a) {
  return visible_task(a, a.capture());
}

result<bureau::task_filter> tasks_wanted(asking const& a) {
  auto const whose = TRY(circle_of(a));
  auto out = bureau::task_filter{.users = whose.users, .or_offices = whose.offices};
  out.terminals = TRY(one_of<agency::terminal_id>(a, "terminal", &id_in<agency::terminal_id>));
  out.states = TRY(states_in_query(a));
  out.types = TRY(one_of<agency::task_type>(a, "type", &offices::task_type_named));
  out.sources = TRY(one_of<bureau::task_source>(a, "source", &source_named));
  out.office = TRY(named<agency::office_no>(a, "office"));
  out.pnr = TRY(named<agency::locator>(a, "pnr"));
  out.request_id = std::string{a.request.query_value("request_id").value_or("")};
  auto const whole = TRY(one_of<agency::task_id>(a, "part_of", &id_in<agency::task_id>));
  out.part_of = whole.empty() ? std::nullopt : std::optional{whole.front()};
  out.from = TRY(time_in_query(a.request, "from"));
  out.until = TRY(time_in_query(a.request, "until"));
  return out;
}

result<told> publish_task(asking const& a) {
  auto const key = TRY(idempotency_key(a.request));
  auto memory = json_memory{};
  auto body = TRY(parse_body(a.request, memory));
  auto callback = TRY(take_callback(a, body));
  auto const order = TRY(read_order(body, a.request.body));
  auto const accepted = TRY(told_by<bureau::published_task>([&](auto tell) {
    publish(a.all, a.who, order,
            {.source = bureau::task_source::page,
             .request_id = std::string{key},
             .callback_url = std::move(callback.url),
             .credential = callback.credential},
            std::move(tell));
  }));
  auto const task = a.all.tasks.tasks().find(accepted.task);
  if (!task) return refuse(refusal_code::unknown_job);
  return told{.body = line_of(a.all, *task), .status = 201};
}

// What it would cost, and whether it would be accepted but for the money.
result<told> quote_task(asking const& a) {
  auto memory = json_memory{};
  auto body = TRY(parse_body(a.request, memory));
  TRY(take_callback(a, body));
  auto const order = TRY(read_order(body, a.request.body));
  auto const made = TRY(draw_up(a.all, a.who, order));
  auto const times = order.for_each ? std::max<std::size_t>(order.terminals.size(), 1) : 1;
  auto const funds = a.all.tasks.money().balance(a.who);
  return told{.body = boost::json::object{{"fee", offices::to_text(made.wish.fee)},
                                          {"fare_most", offices::to_text(made.wish.fare_most)},
                                          {"times", times},
                                          {"balance", offices::to_text(funds.cash)}}};
}

result<told> list_tasks(asking const& a) {
  auto const wanted = TRY(tasks_wanted(a));
  auto const found = a.all.tasks.tasks().list(wanted, TRY(place_in(a.request)));
  auto rows = boost::json::array{};
  for (auto const& each : found.rows) {
    rows.push_back(line_of(a.all, each));
  }
  return told{.body = paged("tasks", std::move(rows), found.next)};
}

result<told> get_task(asking const& a) {
  return told{.body = task_with_records(a, TRY(task_in(a)))};
}

result<told> cancel_task(asking const& a) {
  auto const task = TRY(task_in(a));
  TRY(told_by<void>([&](auto tell) { a.all.tasks.tasks().cancel(task.id, std::move(tell)); }));
  return told{.changed = "task " + a.capture() + ": cancelled"};
}

}  // namespace chepiao::api::cloud
