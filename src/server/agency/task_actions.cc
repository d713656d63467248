#include <algorithm>
#include <array>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/directory/amount.h"
#include "agency/service/air_passengers.h"
#include "agency/service/air_reasons.h"
#include "agency/service/cloud.h"
#include "agency/service/task_retry.h"
#include "contract/agency_admin_tasks.h"
#include "contract/agency_tasks.h"
#include "platform/base/await_result.h"
#include "platform/text/json_fields.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/agency/task_json.h"
#include "server/common/task_refusals.h"

// Cancelling, retrying, reassigning, ranking and settling tasks, singly and in batches.

namespace chepiao::api::agencies {
namespace {

using task_verdict = agency::settle_task::verdict;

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

// Retries a failed or expired task, unless it is a write that may have been carried out. Repeated,
// it names the same retry.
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

result<agency::terminal_id> target_terminal(request_context const& c,
                                            offices::reach const& reach,
                                            std::string_view text) {
  auto const id = id_in<agency::terminal_id>(text);
  auto const records = c.agencies->back.now();
  if (!id || !records->where_is(*id) || !records->administers(reach, *id)) {
    return refuse(refusal_code::not_found, "terminal_id");
  }
  return *id;
}

result<void> check_may_decide_money(request_context const& c, bureau::task_row const& task) {
  return is_office_lent(c, caller_reach(c), task) ? refuse(refusal_code::not_allowed, "office")
                                                  : result<void>{};
}

result<void> submit_cancellation(request_context const& c, agency::task_id task) {
  return await_result<void>(
      [&](auto done) { c.agencies->tasks.tasks().cancel(task, std::move(done)); });
}

result<void> submit_decision(request_context const& c,
                             bureau::task_desk::staff_word const& decision,
                             std::string const& reason) {
  return await_result<void>(
      [&](auto done) { c.agencies->tasks.tasks().decide(decision, reason, std::move(done)); });
}

result<void> cancel_task(request_context const& c) {
  c.audit_summary = "task " + c.path() + ": cancelled";
  return submit_cancellation(c, TRY(visible_task(c, c.path())).id);
}

// What a terminal would have reported. Issued tickets need their fare, and a booking its PNR.
result<agency::settle_task> settlement_of(contract::AgencySettling const& body,
                                          bureau::task_row const& task) {
  if (body.verdict == "not_done") {
    if (body.fare) return refuse(refusal_code::invalid_field, "fare");
    if (body.pnr) return refuse(refusal_code::invalid_field, "pnr");
    if (body.tickets) return refuse(refusal_code::invalid_field, "tickets");
    if (body.refund) return refuse(refusal_code::invalid_field, "refund");
    return agency::settle_task{.task = task.id, .says = task_verdict::was_not_done};
  }
  auto out = agency::settle_task{.task = task.id, .says = task_verdict::was_done};
  if (agency::holds_fare(task.type) || body.fare) {
    out.fare = TRY(parsed(body.fare.value_or(""), offices::amount_in, "fare"));
  }
  if (task.type == agency::task_type::book_pnr || body.pnr) {
    out.pnr = TRY(parsed(body.pnr.value_or(""), agency::locator::parse, "pnr"));
  }
  if (body.tickets) out.tickets = body.tickets->as<std::uint8_t>();
  return out;
}

result<std::vector<std::string>> settled_ticket_numbers(contract::AgencySettling const& body,
                                                        bureau::task_row const& task) {
  auto out = std::vector<std::string>{};
  if (!body.ticket_numbers) return out;
  if (body.verdict != "done" || !agency::holds_fare(task.type)) {
    return refuse(refusal_code::invalid_field, "ticket_numbers");
  }
  for (auto const& typed : *body.ticket_numbers) {
    auto const number = cloud::parse_ticket_number(typed);
    auto const field = path_in("ticket_numbers", out.size());
    if (!number) return refuse(refusal_id{field_reason::ticket_number_shape}, field);
    if (std::ranges::count(out, *number) > 0) return refuse(refusal_code::invalid_field, field);
    out.push_back(*number);
  }
  if (body.tickets && body.tickets->as<std::size_t>() != out.size()) {
    return refuse(refusal_code::invalid_field, "tickets");
  }
  return out;
}

result<void> settle_task(request_context const& c, result<contract::AgencySettling> const& input) {
  auto const task = TRY(visible_task(c, c.path()));
  // Nobody decides whether they themselves have to pay.
  if (task.user == c.caller) return refuse(refusal_code::own_order);
  auto const body = TRY(input);
  auto settlement = TRY(settlement_of(body, task));
  settlement.staff = c.caller;
  auto numbers = TRY(settled_ticket_numbers(body, task));
  if (!numbers.empty()) settlement.tickets = static_cast<std::uint8_t>(numbers.size());
  auto const refund =
      TRY(parsed_if(body.refund, offices::amount_in, "refund")).value_or(agency::fine_units{});
  auto const is_cancellation = task.type == agency::task_type::cancel_passenger ||
                               task.type == agency::task_type::cancel_pnr;
  if (body.refund && (refund < agency::fine_units{} || !is_cancellation)) {
    return refuse(refusal_code::invalid_field, "refund");
  }
  if (agency::holds_fare(task.type) || refund > agency::fine_units{}) {
    TRY(check_may_decide_money(c, task));
  }
  c.audit_summary = "task " + c.path() + ": settled, verdict " + body.verdict;
  if (body.fare) c.audit_summary += ", fare " + offices::to_text(settlement.fare);
  if (body.refund) c.audit_summary += ", refund " + offices::to_text(refund);
  return c.agencies->fares.settle(settlement, body.reason, refund, std::move(numbers));
}

result<void> move_task(request_context const& c, result<contract::AgencyMoving> const& input) {
  auto const task = TRY(visible_task(c, c.path()));
  auto const body = TRY(input);
  auto const terminal = TRY(target_terminal(c, caller_reach(c), body.terminal_id));
  c.audit_summary = "task " + c.path() + ": moved to terminal " + text_of(terminal);
  return submit_decision(c, agency::move_task{.task = task.id, .to = terminal, .staff = c.caller},
                         body.reason);
}

result<void> rank_task(request_context const& c, result<contract::AgencyRanking> const& input) {
  auto const task = TRY(visible_task(c, c.path()));
  auto const body = TRY(input);
  auto const priority = body.priority.as<std::uint8_t>();
  c.audit_summary = fmt::format("task {}: priority {}", c.path(), priority);
  return submit_decision(
      c, agency::rank_task{.task = task.id, .priority = priority, .staff = c.caller}, body.reason);
}

result<contract::AgencyTaskName> retry_own_task(request_context const& c) {
  auto const task = TRY(visible_task(c, c.path()));
  auto const retry = TRY(retry_if_safe(*c.agencies, task));
  return contract::AgencyTaskName{.task_id = text_of(retry.task)};
}

result<http::response> retry_task_as_staff(request_context const& c,
                                           result<contract::AgencyRetrying> const& input) {
  auto const task = TRY(visible_task(c, c.path()));
  auto const body = TRY(input);
  if (task.state == agency::task_state::uncertain || task.state == agency::task_state::manual) {
    if (agency::holds_fare(task.type)) TRY(check_may_decide_money(c, task));
    TRY(c.agencies->fares.settle(
        {.task = task.id, .says = task_verdict::try_again, .staff = c.caller}, body.reason, {}));
    c.audit_summary = "task " + c.path() + ": to be tried again";
    return no_content();
  }
  if (!is_unsuccessful(task.state) && task.state != agency::task_state::cancelled) {
    return refuse(refusal_code::job_running);
  }
  auto const retry = TRY(agency::republish_task(*c.agencies, task));
  c.audit_summary =
      "task " + c.path() + (retry.is_new ? " again as " : ": there is ") + text_of(retry.task);
  return json_response(contract::AgencyTaskName{.task_id = text_of(retry.task)});
}

struct batch_action {
  std::string_view name;
  std::string_view own_permission;  // empty: for staff only, who may give a reason
  std::string_view staff_permission;
  std::string_view summary;  // for the audit log
};
constexpr auto kBatchActions = std::to_array<batch_action>({
    {"cancel", "cancelTask", "cancelAgencyTask", "cancelled"},
    {"retry", "retryOwnTask", "retryTask", "retried"},
    {"priority", {}, "rankTask", "priority "},
    {"reassign", {}, "moveTask", "moved to terminal "},
});

// Each action takes only its own fields.
result<void> check_batch_fields(contract::AgencyTaskBatch const& body, batch_action const& action) {
  if (body.priority && action.name != "priority") {
    return refuse(refusal_code::invalid_field, "priority");
  }
  if (body.terminal_id.has_value() != (action.name == "reassign")) {
    return refuse(refusal_code::invalid_field, "terminal_id");
  }
  if (!body.priority && action.name == "priority") {
    return refuse(refusal_code::invalid_field, "priority");
  }
  if (body.reason && !action.own_permission.empty()) {
    return refuse(refusal_code::invalid_field, "reason");
  }
  return {};
}

// Only a retry returns an id. The task must be within the reach of both permissions: the batch's
// and the action's.
result<optional_text> apply_batch_action(request_context const& c,
                                         offices::reach const& reach,
                                         contract::AgencyTaskBatch const& body,
                                         agency::terminal_id target,
                                         std::string_view id) {
  auto const task = TRY(visible_task(c, id));
  if (!may_see(c, reach, task)) return refuse(refusal_code::not_allowed);
  if (body.action == "retry") return id_json(TRY(retry_if_safe(*c.agencies, task)).task);
  // The dispatcher ignores a command for a task that has ended; a batch says so.
  if (agency::is_over(task.state)) return refuse(refusal_code::task_ended);
  auto const reason = body.reason.value_or("");
  if (body.priority) {
    auto const priority = body.priority->as<std::uint8_t>();
    TRY(submit_decision(
        c, agency::rank_task{.task = task.id, .priority = priority, .staff = c.caller}, reason));
  } else if (body.terminal_id) {
    TRY(submit_decision(c, agency::move_task{.task = task.id, .to = target, .staff = c.caller},
                        reason));
  } else {
    TRY(submit_cancellation(c, task.id));
  }
  return std::nullopt;
}

contract::AgencyTaskBatchResultsResultsItem batch_result_json(
    std::string const& id, result<optional_text> const& outcome) {
  if (outcome) return {.task_id = id, .ok = true, .retry_id = *outcome};
  auto const& problem = outcome.error().code.row();
  return {.task_id = id,
          .ok = false,
          .code = problem.wire_code,
          .detail = problem.text_en,
          .detail_zh = problem.text_zh,
          .field = contract::unless_empty(outcome.error().field)};
}

result<contract::AgencyTaskBatchResults> run_task_batch(request_context const& c,
                                                        contract::AgencyTaskBatch const& body) {
  auto const* const action =
      std::ranges::find(kBatchActions, std::string_view{body.action}, &batch_action::name);
  if (action == kBatchActions.end() || (action->own_permission.empty() && !is_for_staff(c))) {
    return refuse(refusal_code::invalid_field, "action");
  }
  auto const reach = TRY(reach_with(c, action->own_permission, action->staff_permission));
  TRY(check_batch_fields(body, *action));
  auto const target =
      body.terminal_id ? TRY(target_terminal(c, reach, *body.terminal_id)) : agency::terminal_id{};
  auto seen = std::set<std::string_view>{};
  for (auto const& id : body.task_ids) {
    if (!id_in<agency::task_id>(id) || !seen.insert(id).second) {
      return refuse(refusal_code::invalid_field, path_in("task_ids", seen.size()));
    }
  }
  auto out = contract::AgencyTaskBatchResults{};
  auto changed = std::string{};
  for (auto const& id : body.task_ids) {
    out.results.push_back(batch_result_json(id, apply_batch_action(c, reach, body, target, id)));
    if (out.results.back().ok) changed += " " + id;
  }
  auto const argument = body.priority ? std::to_string(body.priority->as<int>())
                                      : std::string{body.terminal_id.value_or("")};
  c.audit_summary =
      fmt::format("tasks {}{}:{}", action->summary, argument, changed.empty() ? " none" : changed);
  return out;
}

}  // namespace

void add_task_action_endpoints(endpoint_table& table) {
  add_scoped<op::cancelTask, op::cancelAgencyTask>(table, cancel_task);
  add_scoped<op::settleTask>(table, settle_task);
  add_scoped<op::moveTask>(table, move_task);
  add_scoped<op::rankTask>(table, rank_task);
  add_scoped<op::retryOwnTask>(table, retry_own_task);
  add_scoped<op::retryTask>(table, retry_task_as_staff);
  add_scoped<op::runTaskBatch, op::runAgencyTaskBatch>(table, run_task_batch);
}

}  // namespace chepiao::api::agencies
