#include "server/agency/task_actions.h"

#include <algorithm>

#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "server/agency/wanted_rows.h"
#include "server/common/task_refusals.h"

namespace chepiao::api::cloud {
namespace {

bool is_unsuccessful(agency::task_state state) {
  return state == agency::task_state::failed || state == agency::task_state::expired;
}

// A report that came after its lease had ended did not count, but it may say that the write was
// done. Only a person's verdict after that report settles it.
bool has_unexamined_report(agency_cloud& all, bureau::task_row const& task) {
  auto is_unexamined = false;
  for (auto const& event : all.tasks.tasks().timeline(task.id)) {
    if (event.what == bureau::task_step::late_result) {
      is_unexamined = true;
    } else if (event.what == bureau::task_step::ended && event.staff != account_id{}) {
      is_unexamined = false;
    }
  }
  return is_unexamined;
}

}  // namespace

result<agency::terminal_id> read_target_terminal(asking const& a, json_fields const& fields) {
  auto const id = id_in<agency::terminal_id>(TRY(fields.text("terminal_id", kWordMax)));
  auto const where = id ? a.all.back.now()->where_is(*id) : std::nullopt;
  if (!id || !where || !a.over.covers(*where)) {
    return refuse(refusal_code::not_found, "terminal_id");
  }
  return *id;
}

result<std::uint8_t> read_priority(json_fields const& fields) {
  constexpr auto kPriorityMax = 5;
  return static_cast<std::uint8_t>(TRY(fields.number("priority", 1, kPriorityMax)));
}

result<agency::task_retry> retry_if_safe(agency_cloud& all, bureau::task_row const& task) {
  if (task.state == agency::task_state::uncertain || task.state == agency::task_state::manual) {
    return refuse(refusal_code::task_outcome_unknown);
  }
  if (!is_unsuccessful(task.state)) return refuse(refusal_code::task_not_retryable);
  auto const chain = TRY(agency::retry_chain(all, task));
  if (chain.back().state == agency::task_state::cancelled) {
    return refuse(refusal_code::task_not_retryable);
  }
  auto const would_run_again = is_unsuccessful(chain.back().state);
  if (would_run_again && !agency::is_read(task.type) &&
      std::ranges::any_of(chain,
                          [&](auto const& each) { return has_unexamined_report(all, each); })) {
    return refuse(refusal_code::task_outcome_unknown);
  }
  return agency::republish_task(all, task);
}

result<told> retry_own_task(asking const& a) {
  auto const task = TRY(task_in(a));
  auto const retry = TRY(retry_if_safe(a.all, task));
  return told{.body = boost::json::object{{"task_id", text_of(retry.task)}}};
}

}  // namespace chepiao::api::cloud
