#include <algorithm>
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
#include "server/agency/endpoints.h"
#include "server/agency/task_text.h"
#include "server/agency/wanted_rows.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"

// Tasks, as their users and those who look after them see them.

namespace chepiao::api::cloud {
namespace {

// Who administers the office where it is done may see it, too: an office is lent to users of other
// parts.
bool may_see(asking const& a, bureau::task_row const& task) {
  if (!is_for_staff(a)) {
    return task.user == a.who;
  }
  auto const records = a.all.back.now();
  auto const user_at = records->where_is(task.user);
  auto const office_at = task.office ? records->where_is(*task.office) : std::nullopt;
  return a.over.is_everywhere() || (user_at && a.over.covers(*user_at)) ||
         (office_at && a.over.covers(*office_at));
}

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
  auto const all = TRY(one_of<What>(a, name, &What::parse));
  return all.empty() ? std::nullopt : std::optional{all.front()};
}

}  // namespace

result<bureau::task_row> task_in(asking const& a) {
  auto const id = id_in<agency::task_id>(a.capture());
  auto const task = id ? a.all.tasks.tasks().find(*id) : std::nullopt;
  return task && may_see(a, *task) ? result<bureau::task_row>{*task}
                                   : refuse(refusal_code::unknown_job);
}

result<bureau::task_filter> tasks_wanted(asking const& a) {
  auto const whose = TRY(circle_of(a));
  auto out = bureau::task_filter{.users = whose.users, .or_offices = whose.offices};
  out.terminals = TRY(one_of<agency::terminal_id>(a, "terminal", &id_in<agency::terminal_id>));
  out.states = TRY(one_of<agency::task_state>(a, "state", &state_named));
  out.types = TRY(one_of<agency::task_type>(a, "type", &offices::task_type_named));
  out.sources = TRY(one_of<bureau::task_source>(a, "source", &source_named));
  out.office = TRY(named<agency::office_no>(a, "office"));
  out.pnr = TRY(named<agency::locator>(a, "pnr"));
  out.request_id = std::string{a.request.query_value("request_id").value_or("")};
  out.from = TRY(time_in_query(a.request, "from"));
  out.until = TRY(time_in_query(a.request, "until"));
  return out;
}

result<told> publish_task(asking const& a) {
  auto const key = TRY(idempotency_key(a.request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const order = TRY(read_order(body));
  auto const accepted = TRY(told_by<bureau::published_task>([&](auto tell) {
    publish(a.all, a.who, order,
            {.source = bureau::task_source::page, .request_id = std::string{key}}, std::move(tell));
  }));
  auto const task = a.all.tasks.tasks().find(accepted.task);
  if (!task) return refuse(refusal_code::unknown_job);
  return told{.body = line_of(a.all, *task), .status = 201};
}

// What it would cost, and whether it would be accepted but for the money.
result<told> quote_task(asking const& a) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const order = TRY(read_order(body));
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
  return told{.body = detail_of(a.all, TRY(task_in(a)))};
}

result<told> cancel_task(asking const& a) {
  auto const task = TRY(task_in(a));
  TRY(told_by<void>([&](auto tell) { a.all.tasks.tasks().cancel(task.id, std::move(tell)); }));
  return told{.changed = "task " + a.capture() + ": cancelled"};
}

}  // namespace chepiao::api::cloud
