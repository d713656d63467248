#include "server/agency/task_bulk.h"

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "agency/service/told_by.h"
#include "server/agency/task_access.h"
#include "server/agency/task_actions.h"
#include "server/common/json_body.h"
#include "server/common/task_refusals.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kBatchTasksMax = std::size_t{100};
constexpr auto kBatchReasonMax = std::size_t{500};

using retry_id = std::optional<agency::task_id>;  // only a retry has one

struct batch_step {
  std::function<result<retry_id>(bureau::task_row const&)> apply;
  std::string description;  // for the audit log
};

// The dispatcher ignores a command for a task that has ended; a batch says so.
template <typename Submit>
result<retry_id> on_open_task(bureau::task_row const& task, Submit submit) {
  if (agency::is_over(task.state)) return refuse(refusal_code::task_ended);
  TRY(told_by<void>(std::move(submit)));
  return retry_id{};
}

// `command` is completed with each task's id.
template <typename Command>
result<batch_step> decision_step(asking const& a,
                                 json_fields const& fields,
                                 Command command,
                                 std::string description) {
  auto const reason = fields.has("reason") ? TRY(fields.text("reason", kBatchReasonMax)) : "";
  auto apply = [&tasks = a.all.tasks.tasks(), command,
                reason = std::string{reason}](bureau::task_row const& task) mutable {
    command.task = task.id;
    return on_open_task(task, [&](auto done) { tasks.decide(command, reason, std::move(done)); });
  };
  return batch_step{std::move(apply), std::move(description)};
}

result<batch_step> cancel_step(asking const& a, json_fields const& fields) {
  TRY(fields.only({"action", "task_ids"}));
  auto apply = [&tasks = a.all.tasks.tasks()](bureau::task_row const& task) {
    return on_open_task(task, [&](auto done) { tasks.cancel(task.id, std::move(done)); });
  };
  return batch_step{apply, "cancelled"};
}

result<batch_step> retry_step(asking const& a, json_fields const& fields) {
  TRY(fields.only({"action", "task_ids"}));
  auto apply = [&all = a.all](bureau::task_row const& task) -> result<retry_id> {
    return TRY(retry_if_safe(all, task)).task;
  };
  return batch_step{apply, "retried"};
}

result<batch_step> priority_step(asking const& a, json_fields const& fields) {
  TRY(fields.only({"action", "task_ids", "priority", "reason"}));
  auto const priority = TRY(read_priority(fields));
  return decision_step(a, fields, agency::rank_task{.priority = priority, .staff = a.who},
                       fmt::format("priority {}", priority));
}

result<batch_step> reassign_step(asking const& a, json_fields const& fields) {
  TRY(fields.only({"action", "task_ids", "terminal_id", "reason"}));
  auto const terminal = TRY(read_target_terminal(a, fields));
  return decision_step(a, fields, agency::move_task{.to = terminal, .staff = a.who},
                       fmt::format("moved to terminal {}", text_of(terminal)));
}

struct batch_action {
  std::string_view name;
  std::string_view own_permission;  // empty: for staff only
  std::string_view staff_permission;
  result<batch_step> (*prepare)(asking const&, json_fields const&);
};
constexpr auto kBatchActions = std::to_array<batch_action>({
    {"cancel", "cancelTask", "cancelAgencyTask", cancel_step},
    {"retry", "retryOwnTask", "retryTask", retry_step},
    {"priority", {}, "rankTask", priority_step},
    {"reassign", {}, "moveTask", reassign_step},
});

result<batch_action> read_batch_action(asking const& a, json_fields const& fields) {
  auto const name = TRY(fields.text("action", kWordMax));
  auto const* const action = std::ranges::find(kBatchActions, name, &batch_action::name);
  if (action == kBatchActions.end() || (action->own_permission.empty() && !is_for_staff(a))) {
    return refuse(refusal_code::invalid_field, "action");
  }
  return *action;
}

result<std::vector<std::string>> read_task_ids(json_fields const& fields) {
  auto out = std::vector<std::string>{};
  for (auto const& each : *TRY(fields.list("task_ids", 1, kBatchTasksMax))) {
    auto const* const text = each.if_string();
    if (text == nullptr || !id_in<agency::task_id>(*text) ||
        std::ranges::count(out, std::string_view{*text}) > 0) {
      return refuse(refusal_code::invalid_field, path_in("task_ids", out.size()));
    }
    out.emplace_back(*text);
  }
  return out;
}

boost::json::object batch_result_json(std::string const& id, result<retry_id> const& outcome) {
  auto out = boost::json::object{{"task_id", id}, {"ok", outcome.has_value()}};
  if (!outcome) {
    auto const& problem = row_of(outcome.error().code);
    out["code"] = problem.wire_code;
    out["detail"] = problem.text_en;
    out["detail_zh"] = problem.text_zh;
    if (!outcome.error().field.empty()) {
      out["field"] = outcome.error().field;
    }
  } else if (auto const& retry = *outcome) {
    out["retry_id"] = text_of(*retry);
  }
  return out;
}

}  // namespace

result<told> run_task_batch(asking const& a) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  auto const action = TRY(read_batch_action(a, fields));
  auto const allowed = TRY(with_permission(a, action.own_permission, action.staff_permission));
  auto const step = TRY(action.prepare(allowed, fields));
  auto const ids = TRY(read_task_ids(fields));

  auto results = boost::json::array{};
  auto changed = std::string{};
  for (auto const& id : ids) {
    // Within the reach of both permissions: the batch's and the action's.
    auto const outcome = [&]() -> result<retry_id> {
      auto const task = TRY(visible_task(a, id));
      if (!may_see(allowed, task)) return refuse(refusal_code::not_allowed);
      return step.apply(task);
    }();
    if (outcome) {
      changed += " " + id;
    }
    results.push_back(batch_result_json(id, outcome));
  }
  return told{
      .body = boost::json::object{{"results", std::move(results)}},
      .changed = fmt::format("tasks {}:{}", step.description, changed.empty() ? " none" : changed)};
}

}  // namespace chepiao::api::cloud
