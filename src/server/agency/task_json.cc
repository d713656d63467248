#include "server/agency/task_json.h"

#include <array>
#include <string_view>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/outcome.h"
#include "agency/service/task_retry.h"
#include "agency/service/task_words.h"
#include "agency/tasks/list_limits.h"
#include "platform/base/enum_table.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "server/agency/access.h"
#include "server/agency/fields.h"

namespace chepiao::api::agencies {
namespace {

// In the order of the enum.
constexpr auto kFundNames = std::to_array<std::string_view>(
    {"cash", "held", "paid_in", "revenue", "fares", "adjusted", "commission"});

optional_text terminal_label(request_context const& c, agency::terminal_id id) {
  auto const records = c.agencies->back.now();
  auto const* const terminal = records->terminals->find_or_deleted(id);
  if (terminal == nullptr) return std::nullopt;
  return terminal->details.name.empty() ? terminal->details.pid : terminal->details.name;
}

std::string_view task_mode_name(agency::task_mode mode) {
  return mode == agency::task_mode::verify ? "verify" : "execute";
}

contract::AgencyTaskDetailTimelineItem task_event_json(request_context const& c,
                                                       bureau::task_event_row const& row) {
  auto out = contract::AgencyTaskDetailTimelineItem{
      .at = time_json(c, row.at),
      .what = cloud::name_of(row.what),
      .terminal_id = id_json(row.terminal),
      .lease_id = id_json(row.lease),
      .mode = row.mode.transform(task_mode_name),
      .candidates = contract::only_if(row.candidates > 0, row.candidates),
      .score = contract::only_if(row.candidates > 0, row.score)};
  if (row.state) out.state = cloud::code_of(*row.state);
  if (row.reason) out.reason = cloud::name_of(*row.reason);
  if (row.staff != account_id{}) out.staff = c.accounts.username_of(row.staff).value_or("");
  return out;
}

contract::AgencyTaskDetailTriesItem task_attempt_json(request_context const& c,
                                                      bureau::attempt_row const& row) {
  return {.lease_id = text_of(row.lease),
          .terminal_id = text_of(row.terminal),
          .mode = task_mode_name(row.mode),
          .taken_at = time_json(c, row.taken_at),
          .ended_at = time_json(c, row.ended_at),
          .state = row.state ? cloud::code_of(*row.state) : optional_text{},
          .reason = row.reason ? cloud::name_of(*row.reason) : optional_text{}};
}

contract::AgencyTaskDetailRemarksItem task_remark_json(request_context const& c,
                                                       bureau::task_remark const& row) {
  return {.at = time_json(c, row.at),
          .staff = c.accounts.username_of(row.staff).value_or(""),
          .text = row.text};
}

contract::AgencyCommandLog command_log_json(request_context const& c,
                                            bureau::attempt_log const& log) {
  auto const entry_json = [&](bureau::log_entry const& entry) {
    return contract::AgencyCommandLogEntriesItem{
        .at = time_json(c, entry.at), .command = entry.command, .screen = entry.screen};
  };
  return {.lease_id = text_of(log.lease),
          .recorded_by = log.is_reported ? "terminal" : "server",
          .truncated = log.is_truncated,
          .entries = contract::list_of(log.entries, entry_json)};
}

// To administer the office where a task ran is not enough for the records of its user.
bool may_see_records_of(request_context const& c,
                        account_id user,
                        std::string_view own,
                        std::string_view staff) {
  auto const reach = reach_with(c, own, staff);
  return reach && (!is_for_staff(c) ||
                   reach->covers(where_user_is(*c.agencies->back.now(), user).value_or(scope{})));
}

}  // namespace

contract::AgencyTask task_json(request_context const& c, bureau::task_row const& task) {
  return {.currency = ledger_currency_json(c),
          .task_id = text_of(task.id),
          .user = member_name(c, task.user),
          .type = offices::name_of(task.type),
          .source = cloud::name_of(task.source),
          .state = cloud::code_of(task.state),
          .status = cloud::status_of(task.state),
          .priority = task.priority,
          .terminal_id = id_json(task.terminal),
          .terminal_name = terminal_label(c, task.terminal),
          .office = code_json(task.office),
          .pnr = code_json(task.pnr),
          .request_id = task.request_id,
          .part_of = id_json(task.part_of),
          .parts = task.parts,
          .attempts = task.attempts,
          .fee = offices::to_text(task.fee),
          .fee_paid = offices::to_text(task.fee_paid),
          .fare_paid = offices::to_text(task.fare_paid),
          .tickets = task.tickets,
          .created_at = time_json(c, task.created_at),
          .started_at = time_json(c, task.started_at),
          .ended_at = time_json(c, task.ended_at),
          .deadline = time_json(c, contract::only_if(task.deadline != instant{}, task.deadline))};
}

bool is_office_lent(request_context const& c,
                    offices::reach const& reach,
                    bureau::task_row const& task) {
  auto const where = task.office ? c.agencies->back.now()->where_is(*task.office) : std::nullopt;
  return where && !reach.covers(*where);
}

contract::AgencyTaskDetail task_detail_json(request_context const& c,
                                            bureau::task_row const& task) {
  auto& stores = c.agencies->tasks;
  auto const& tasks = stores.tasks();
  auto const report = report_of(*c.agencies, task.id);
  auto const terms = tasks.terms_of(task.id);
  auto out = contract::AgencyTaskDetail{
      .base = task_json(c, task),
      .params = cloud::result_in(tasks.parameters(task.id).value_or("")),
      .result = report.result,
      .result_bytes = report.bytes,
      .error = report.error,
      .timeline = rows_json(c, tasks.timeline(task.id), task_event_json),
      .tries = rows_json(c, tasks.attempts(task.id), task_attempt_json),
      .remarks = rows_json(c, tasks.remarks(task.id), task_remark_json),
      .choices = terms ? cloud::result_in(terms->choices) : nullptr,
      .fare_most = offices::to_text(task.fare_most),
      .log = rows_json(c, tasks.command_log(task.id), command_log_json),
      .has_callback = may_see_records_of(c, task.user, "getCallback", "getMemberCallback") &&
                      stores.callbacks().find(task.id).has_value()};
  auto& more_in = out.more_in.emplace();
  if (out.timeline.size() >= bureau::kListRowsMax) more_in.emplace_back("timeline");
  if (out.tries.size() >= bureau::kListRowsMax) more_in.emplace_back("tries");
  if (out.remarks.size() >= bureau::kListRowsMax) more_in.emplace_back("remarks");
  if (auto const fare = stores.fares().reported_fare(task.id)) {
    out.fare_reported = offices::to_text(*fare);
  }
  if (is_for_staff(c)) {
    auto const reach = reach_with(c, {}, "settleTask");
    if (reach && is_office_lent(c, *reach, task)) out.is_office_lent = true;
  }
  auto const retry = agency::retry_of(*c.agencies, task);
  if (retry && may_see(c, caller_reach(c), *retry)) out.retry_id = text_of(retry->id);
  if (may_see_records_of(c, task.user, "listEntries", "listMemberEntries")) {
    auto entries = stores.money().entries_of(task.id);
    std::erase_if(entries, [&](auto const& entry) { return entry.user != task.user; });
    out.entries = rows_json(c, entries, ledger_entry_json);
  }
  return out;
}

contract::AgencyEntry ledger_entry_json(request_context const& c, bureau::entry_row const& row) {
  return {.id = std::to_string(row.id),
          .at = time_json(c, row.at),
          .from = enum_entry(kFundNames, row.from),
          .to = enum_entry(kFundNames, row.to),
          .amount = offices::to_text(row.amount),
          .task_id = id_json(row.task),
          .type = std::make_optional(row.type ? offices::name_of(*row.type) : optional_text{}),
          .terminal_id = std::make_optional(id_json(row.terminal))};
}

contract::AgencyResultPart result_part_json(agency_cloud& service,
                                            agency::task_id task,
                                            std::uint64_t start) {
  auto const& tasks = service.tasks.tasks();
  auto const bytes = tasks.result_of(task).value_or(bureau::result_size{}).bytes;
  auto const part = start < bytes ? tasks.result_part(task, start) : std::string{};
  auto const next = start + part.size();
  return {.offset = start,
          .bytes = bytes,
          .part = to_base64(bytes_of(part)),
          .next = contract::only_if(!part.empty() && next < bytes, next)};
}

inline_report report_of(agency_cloud& service, agency::task_id task) {
  auto const& tasks = service.tasks.tasks();
  auto const size = tasks.result_of(task);
  if (!size) return {};
  auto out = inline_report{.result = {}, .bytes = size->bytes, .error = size->error};
  if (size->bytes <= bureau::kInlineMax) out.result = cloud::result_in(tasks.result_part(task, 0));
  return out;
}

}  // namespace chepiao::api::agencies
