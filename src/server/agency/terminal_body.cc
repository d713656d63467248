#include "server/agency/terminal_body.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "agency/service/terminal_features.h"
#include "platform/text/ascii.h"
#include "platform/text/hex.h"
#include "platform/text/json_members.h"
#include "platform/text/utf8.h"
#include "server/agency/command_log_json.h"
#include "server/agency/simple_report.h"
#include "server/common/json_body.h"
#include "server/common/query.h"

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

constexpr auto kReportWordMax = std::size_t{64};
constexpr auto kLeasesMax = std::size_t{16};
constexpr auto kPercentMax = 100;

// Some say it in the body, too, as text or as a number: then it is the one that signs.
result<void> is_own(json::object const& body, agency::terminal_id id) {
  auto const* const given = body.if_contains("terminal_id");
  if (given != nullptr && *given != json::value(text_of(id)) &&
      *given != json::value(std::to_underlying(id))) {
    return refuse(refusal_code::invalid_field, "terminal_id");
  }
  return {};
}

bool is_simple_terminal(agency_cloud const& all, agency::terminal_id id) {
  auto const records = all.back.now();
  auto const* const known = records->terminals->find(id);
  return known != nullptr && known->details.terms.is_simple;
}

result<std::optional<std::vector<agency::lease_id>>> read_leases(json_fields const& fields) {
  if (!fields.has("leases")) {
    return std::nullopt;
  }
  auto out = std::vector<agency::lease_id>{};
  for (auto const& each : *TRY(fields.list("leases", 0, kLeasesMax))) {
    auto const* const text = each.if_string();
    auto const id = text == nullptr ? std::nullopt : id_in<agency::lease_id>(*text);
    if (!id) return refuse(refusal_code::invalid_field, "leases");
    out.push_back(*id);
  }
  return out;
}

result<agency::report_task::outcome> outcome_named(std::string_view name) {
  using enum agency::report_task::outcome;
  constexpr auto kNames = std::to_array<std::pair<std::string_view, agency::report_task::outcome>>(
      {{"DONE", done},
       {"SUCCESS", done},
       {"SUCCEEDED", done},
       {"OK", done},
       {"COMPLETED", done},
       {"已完成", done},
       {"完成", done},
       {"成功", done},
       {"FAILED", failed},
       {"FAIL", failed},
       {"FAILURE", failed},
       {"ERROR", failed},
       {"失败", failed},
       {"TRY_LATER", try_later},
       {"NOT_DONE", not_done},
       {"UNKNOWN", cannot_tell}});
  auto const word = upper_case(trim(name, kWhitespace));
  auto const at = std::ranges::find(kNames, std::string_view{word},
                                    [](auto const& each) { return each.first; });
  return at == kNames.end() ? refuse(refusal_code::invalid_field, "status")
                            : result<agency::report_task::outcome>{at->second};
}

result<digest256> digest_in(std::string_view hex, std::string const& field) {
  auto out = digest256{};
  return from_hex(hex, out) ? result<digest256>{out} : refuse(refusal_code::invalid_field, field);
}

result<bureau::long_result> read_upload(json::object const& body) {
  auto const upload = TRY(json_fields::of(body.at("upload"), "upload"));
  TRY(upload.only({"bytes", "sha256"}));
  auto const bytes = TRY(upload.number("bytes", 1, bureau::kResultMax));
  auto const sum = TRY(upload.text("sha256", kReportWordMax));
  return bureau::long_result{.bytes = static_cast<std::uint64_t>(bytes),
                             .sum = TRY(digest_in(sum, "upload.sha256"))};
}

// What was made, issued and paid at the host.
result<void> read_deeds(json_fields const& fields, agency::report_task& into) {
  if (fields.has("pnr")) {
    into.pnr = agency::locator::parse(TRY(fields.text("pnr", kReportWordMax)));
    if (!into.pnr) return refuse(refusal_code::invalid_field, "pnr");
  }
  if (fields.has("tickets")) {
    constexpr auto kTicketsMax = 99;
    into.tickets = static_cast<std::uint8_t>(TRY(fields.number("tickets", 0, kTicketsMax)));
  }
  if (fields.has("fare")) {
    auto const fare = offices::amount_in(TRY(fields.text("fare", kReportWordMax)));
    if (!fare || *fare < agency::fine_units{}) return refuse(refusal_code::invalid_field, "fare");
    into.fare = *fare;
    into.is_fare_missing = false;
  }
  return {};
}

// Some terminals name the booking only in their result.
std::optional<agency::locator> pnr_in_result(json::value const& result) {
  auto const* const fields = result.if_object();
  return fields == nullptr ? std::nullopt : agency::locator::parse(string_at(*fields, "pnr"));
}

// Null counts as not said.
json::object without_nulls(json::object const& given) {
  auto out = json::object{};
  for (auto const& each : given) {
    if (!each.value().is_null()) {
      out[each.key()] = each.value();
    }
  }
  return out;
}

result<std::uint8_t> read_percent(json_fields const& fields,
                                  std::string_view name,
                                  std::uint8_t otherwise) {
  return fields.has(name) ? static_cast<std::uint8_t>(TRY(fields.number(name, 0, kPercentMax)))
                          : otherwise;
}

result<void> count_commands(json_fields const& fields, offices::terminal_facts& into) {
  if (fields.has("commands")) {
    constexpr auto kCommandsMax = std::int64_t{1'000'000'000};
    into.count_commands(
        static_cast<std::uint64_t>(TRY(fields.number("commands", 0, kCommandsMax))));
  }
  return {};
}

// A result may be deeper than other bodies: an availability has fares within classes within trains.
result<json::object> parse_report(http::request const& request, json_memory& memory) {
  constexpr auto kReportDepthMax = std::size_t{12};
  auto body = parse_body(request, memory);
  if (body || body.error().code != refusal_code::malformed_json) {
    return body;
  }
  auto deep = parse_strictly(request.body, kReportDepthMax, memory);
  if (!deep || !deep->is_object()) {
    return body;
  }
  return std::move(deep->as_object());
}

// Unknown names are those of a later release.
result<agency::feature_set> read_features(json_fields const& fields) {
  constexpr auto kFeaturesMax = std::size_t{64};
  auto out = agency::feature_set{};
  if (fields.has("features")) {
    for (auto const& each : *TRY(fields.list("features", 0, kFeaturesMax))) {
      if (!each.is_string()) return refuse(refusal_code::invalid_field, "features");
      out |= offices::feature_named(each.get_string());
    }
  }
  return out;
}

}  // namespace

result<task_question> read_question(agency_cloud& all,
                                    agency::terminal_id id,
                                    http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  if (!is_simple_terminal(all, id)) {  // existing programs send fields of their own
    TRY(fields.only({"terminal_id", "wait", "max", "leases"}));
  }
  TRY(is_own(body, id));
  auto out = task_question{.poll = {.terminal = id}, .wants_list = fields.has("max")};
  if (out.wants_list) {
    out.poll.most = static_cast<std::uint8_t>(TRY(fields.number("max", 1, kLeasesMax)));
  }
  if (fields.has("wait")) {
    constexpr auto kWaitMax = std::chrono::floor<seconds>(bureau::kPollWaitMax).count();
    out.poll.wait = seconds{TRY(fields.number("wait", 0, kWaitMax))};
  }
  out.poll.at_work = TRY(read_leases(fields));
  return out;
}

result<report_body> read_report(agency_cloud& all,
                                agency::terminal_id id,
                                http::request const& request) {
  auto memory = json_memory{};
  auto body = without_nulls(TRY(parse_report(request, memory)));
  auto const fields = json_fields{body, ""};
  auto const is_simple = is_simple_terminal(all, id);
  if (is_simple) {
    decode_text_result(body);
  } else {
    TRY(fields.only({"terminal_id", "task_id", "leaseId", "status", "result", "upload",
                     "error_message", "pnr", "tickets", "fare", "log", "screen"}));
  }
  TRY(is_own(body, id));
  auto out = bureau::task_report{};
  auto const task = id_in<agency::task_id>(TRY(fields.text("task_id", kReportWordMax)));
  if (!task) return refuse(refusal_code::unknown_job);
  out.what.terminal = id;
  out.what.task = *task;
  out.what.is_fare_missing = true;
  if (fields.has("leaseId")) {
    out.what.lease = id_in<agency::lease_id>(TRY(fields.text("leaseId", kReportWordMax)));
    if (!out.what.lease) return refuse(refusal_code::invalid_field, "leaseId");
  }
  auto const status = TRY(fields.text("status", kReportWordMax));
  out.what.says = TRY(outcome_named(status));
  if (is_simple) {
    read_simple_details(body, out.what);
  } else {
    TRY(read_deeds(fields, out.what));
  }
  if (fields.has("upload")) {
    out.uploaded = TRY(read_upload(body));
  } else if (auto const* const result = body.if_contains("result")) {
    out.result = json::serialize(*result);
    out.what.pnr = out.what.pnr ? out.what.pnr : pnr_in_result(*result);
  }
  if (auto const* const error = body.if_contains("error_message")) {
    if (!error->is_string()) return refuse(refusal_code::invalid_field, "error_message");
    out.error = is_simple ? utf8_prefix(error->as_string(), bureau::kErrorTextMax)
                          : std::string_view{error->as_string()};
  }
  if (auto log = read_reported_log(body); log || !is_simple) {
    out.log = TRY(std::move(log));
  }
  auto const* const screen = body.if_contains("screen");
  return report_body{
      .report = std::move(out),
      .screen = screen != nullptr ? accept_screen(all, id, *screen) : result<screen_upload>{}};
}

result<bureau::result_part> read_part(http::request const& request, agency::terminal_id id) {
  auto const task = id_in<agency::task_id>(request.captures.at(0));
  if (!task) return refuse(refusal_code::unknown_job);
  auto const lease = id_in<agency::lease_id>(TRY(query_text(request, "lease")));
  if (!lease) return refuse(refusal_code::invalid_field, "lease");
  auto const start = TRY(
      query_number(request, "offset", {.least = 0, .most = bureau::kResultMax, .otherwise = 0}));
  auto const hex = TRY(query_text(request, "sha256"));
  auto const sum = TRY(digest_in(hex, "sha256"));
  return bureau::result_part{.terminal = id,
                             .task = *task,
                             .lease = *lease,
                             .start = start,
                             .bytes = request.body,
                             .sum = sum};
}

result<heartbeat_body> note_heartbeat(agency_cloud& all,
                                      agency::terminal_id id,
                                      http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"terminal_id", "leases", "cpu", "memory", "disk", "commands", "screen"}));
  TRY(is_own(body, id));
  auto out = heartbeat_body{.leases = TRY(read_leases(fields))};
  auto facts = all.back.watch.last_of(id).value_or(offices::terminal_watch::sighting{}).facts;
  facts.cpu = TRY(read_percent(fields, "cpu", facts.cpu));
  facts.memory = TRY(read_percent(fields, "memory", facts.memory));
  facts.disk = TRY(read_percent(fields, "disk", facts.disk));
  TRY(count_commands(fields, facts));
  TRY(all.back.watch.report(id, std::move(facts), all.with.time.now()));
  if (auto const* const screen = body.if_contains("screen")) {
    out.screen = accept_screen(all, id, *screen);
    if (!out.screen && out.screen.error().code != refusal_code::overloaded) {
      return std::unexpected{out.screen.error()};
    }
  }
  return out;
}

result<void> note_program(agency_cloud& all, agency::terminal_id id, http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"version", "system", "commands", "features"}));
  auto facts = all.back.watch.last_of(id).value_or(offices::terminal_watch::sighting{}).facts;
  facts.version = TRY(fields.text("version", kReportWordMax));
  facts.system = TRY(fields.text("system", 4 * kReportWordMax));
  TRY(count_commands(fields, facts));
  auto const features = TRY(read_features(fields));
  TRY(agency::declare_terminal_features(all, id, features));
  return all.back.watch.report(id, std::move(facts), all.with.time.now());
}

}  // namespace chepiao::api::cloud
