#include "server/agency/task_text.h"

#include <algorithm>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "agency/service/outcome.h"
#include "agency/service/task_words.h"
#include "agency/tasks/list_limits.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/json_members.h"

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

json::value terminal_text(agency::terminal_id id) {
  return id == agency::terminal_id{} ? json::value{} : json::value(text_of(id));
}

json::value terminal_name(offices::records const& records, agency::terminal_id id) {
  auto const* const terminal = records.terminals->find_or_deleted(id);
  if (terminal == nullptr) {
    return nullptr;
  }
  return json::value(terminal->details.name.empty() ? terminal->details.pid
                                                    : terminal->details.name);
}

template <typename Named>
json::value named_text(std::optional<Named> const& what) {
  return what ? json::value(what->text()) : json::value{};
}

struct reported {
  json::value result;  // null: none, or too long to stand here
  std::uint64_t bytes = 0;
  std::string error;
};

reported report_of(agency_cloud& all, agency::task_id task) {
  auto const size = all.tasks.tasks().result_of(task);
  if (!size) {
    return {};
  }
  auto out = reported{.result = {}, .bytes = size->bytes, .error = size->error};
  if (size->bytes <= bureau::kInlineMax) {
    out.result = result_in(all.tasks.tasks().result_part(task, 0));
  }
  return out;
}

// Terminals wait for work up to kPollWaitMax with each question.
bool is_online(agency_cloud const& all, offices::terminal const& terminal) {
  auto const patience = seconds{all.back.now()->settings->value(offices::setting::silent_after)};
  auto const seen = all.back.watch.last_of(terminal.id);
  return seen && seen->seen_at + patience + bureau::kPollWaitMax > all.with.time.now();
}

// Of those that may do it for the user.
bool has_terminal(agency_cloud& all, bureau::task_row const& task) {
  auto const records = all.back.now();
  auto const can_begin = [&](offices::terminal const* each) {
    auto const& terms = each->details.terms;
    return terms.mode == agency::terminal_mode::active &&
           terms.types.test(std::to_underlying(task.type)) && is_online(all, *each);
  };
  auto const params = parse_object(all.tasks.tasks().parameters(task.id).value_or(""));
  auto const is_air = params && string_at(*params, "kind") == "air";
  auto const kind = is_air ? offices::office_kind::air : offices::office_kind::rail;
  return std::ranges::any_of(
      records->offices_of(task.user, all.with.time.now()), [&](agency::office_no office) {
        return records->offices->kind_of(office) == kind &&
               std::ranges::any_of(records->terminals->of(office), can_begin);
      });
}

json::object json_of(agency_cloud const& all, bureau::task_event_row const& row) {
  auto out = json::object{{"at", time_text(all, row.at)}, {"what", name_of(row.what)}};
  if (row.state) out["state"] = code_of(*row.state);
  if (row.terminal != agency::terminal_id{}) out["terminal_id"] = text_of(row.terminal);
  if (row.lease) out["lease_id"] = text_of(*row.lease);
  if (row.mode) out["mode"] = *row.mode == agency::task_mode::verify ? "verify" : "execute";
  if (row.reason) out["reason"] = name_of(*row.reason);
  if (row.candidates > 0) {
    out["candidates"] = row.candidates;
    out["score"] = row.score;
  }
  if (row.staff != account_id{}) {
    out["staff"] = all.with.people.username_of(row.staff).value_or("");
  }
  return out;
}

json::object json_of(agency_cloud const& all, bureau::attempt_row const& row) {
  auto out = json::object{{"lease_id", text_of(row.lease)},
                          {"terminal_id", text_of(row.terminal)},
                          {"mode", row.mode == agency::task_mode::verify ? "verify" : "execute"},
                          {"taken_at", time_text(all, row.taken_at)},
                          {"ended_at", time_text(all, row.ended_at)}};
  if (row.state) out["state"] = code_of(*row.state);
  if (row.reason) out["reason"] = name_of(*row.reason);
  return out;
}

json::object json_of(agency_cloud const& all, bureau::task_remark const& row) {
  return {{"at", time_text(all, row.at)},
          {"staff", all.with.people.username_of(row.staff).value_or("")},
          {"text", row.text}};
}

template <typename Rows>
json::array all_of(agency_cloud const& all, Rows const& rows) {
  auto out = json::array{};
  for (auto const& row : rows) {
    out.push_back(json_of(all, row));
  }
  return out;
}

}  // namespace

json::value time_text(agency_cloud const& all, std::optional<instant> at) {
  return at ? json::value(
                  to_rfc3339(*at, all.with.catalog.current()->schedule().operator_offset(*at)))
            : json::value{};
}

json::object wire_text_of(agency_cloud& all, bureau::task_row const& task) {
  auto const said = report_of(all, task.id);
  auto const is_stuck = task.state == agency::task_state::pending && !has_terminal(all, task);
  auto const how = is_stuck ? nobody_online() : outcome_of(task, said.result, said.error);
  return {{"taskId", text_of(task.id)},
          {"type", offices::name_of(task.type)},
          {"status", status_of(task.state)},
          {"statusCode", code_of(task.state)},
          {"code", how.code},
          {"msg", how.msg},
          {"terminalId", terminal_text(task.terminal)},
          {"officeNo", named_text(task.office)},
          {"pnr", named_text(task.pnr)},
          {"result", said.result},
          {"resultBytes", said.bytes},
          {"price", offices::to_text(task.fee)},
          {"createdAt", time_text(all, task.created_at)},
          {"finishedAt", time_text(all, task.ended_at)}};
}

json::object result_part_of(agency_cloud& all, agency::task_id task, std::uint64_t start) {
  auto const& desk = all.tasks.tasks();
  auto const bytes = desk.result_of(task).value_or(bureau::result_size{}).bytes;
  auto const part = start < bytes ? desk.result_part(task, start) : std::string{};
  auto const next = start + part.size();
  return {{"offset", start},
          {"bytes", bytes},
          {"part", to_base64(bytes_of(part))},
          {"next", part.empty() || next >= bytes ? json::value{} : json::value(next)}};
}

json::object line_of(agency_cloud const& all, bureau::task_row const& task) {
  auto const records = all.back.now();
  auto const* const user = records->members->find(task.user);
  return {{"task_id", text_of(task.id)},
          {"user", user != nullptr ? user->username : std::string{}},
          {"type", offices::name_of(task.type)},
          {"source", name_of(task.source)},
          {"state", code_of(task.state)},
          {"status", status_of(task.state)},
          {"priority", task.priority},
          {"terminal_id", terminal_text(task.terminal)},
          {"terminal_name", terminal_name(*records, task.terminal)},
          {"office", named_text(task.office)},
          {"pnr", named_text(task.pnr)},
          {"request_id", task.request_id},
          {"part_of", task.part_of ? json::value(text_of(*task.part_of)) : json::value{}},
          {"parts", task.parts},
          {"attempts", task.attempts},
          {"fee", offices::to_text(task.fee)},
          {"fee_paid", offices::to_text(task.fee_paid)},
          {"fare_paid", offices::to_text(task.fare_paid)},
          {"tickets", task.tickets},
          {"created_at", time_text(all, task.created_at)},
          {"started_at", time_text(all, task.started_at)},
          {"ended_at", time_text(all, task.ended_at)},
          {"deadline", time_text(all, task.deadline == instant{} ? std::nullopt
                                                                 : std::optional{task.deadline})}};
}

json::object detail_of(agency_cloud& all, bureau::task_row const& task) {
  auto out = line_of(all, task);
  auto const& desk = all.tasks.tasks();
  auto const said = report_of(all, task.id);
  out["params"] = result_in(desk.parameters(task.id).value_or(""));
  out["result"] = said.result;
  out["result_bytes"] = said.bytes;
  out["error"] = said.error;
  out["timeline"] = all_of(all, desk.timeline(task.id));
  out["tries"] = all_of(all, desk.attempts(task.id));
  out["remarks"] = all_of(all, desk.remarks(task.id));
  auto more_in = json::array{};
  for (auto const* const list : {"timeline", "tries", "remarks"}) {
    if (out[list].get_array().size() >= bureau::kListRowsMax) {
      more_in.emplace_back(list);
    }
  }
  out["more_in"] = std::move(more_in);
  return out;
}

}  // namespace chepiao::api::cloud
