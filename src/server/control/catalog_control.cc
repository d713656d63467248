#include "server/control/catalog_control.h"

#include <algorithm>
#include <cstdint>
#include <exception>
#include <future>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <spdlog/spdlog.h>
#include <unistd.h>
#include <boost/json.hpp>

#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_store.h"
#include "planning/catalog_versions/bundle_files.h"
#include "planning/catalog_versions/catalog_json.h"
#include "server/common/all_refusals.h"
#include "server/control/control.h"
#include "server/control/unreachable_report.h"
#include "server/storage/catalogue.h"
#include "server/wiring/server.h"

namespace chepiao::app {
namespace {

namespace json = boost::json;

constexpr auto kCatalogPrefix = std::string_view{"catalog "};
constexpr auto kOkPrefix = std::string_view{"ok "};

std::string text_at(json::object const& object, std::string_view key) {
  return std::string{std::string_view{object.at(key).as_string()}};
}

catalog_version version_at(json::object const& object, std::string_view key) {
  return catalog_version{object.at(key).to_number<std::uint32_t>()};
}

std::filesystem::path handover_folder(std::filesystem::path const& data_folder,
                                      std::int64_t process) {
  return data_folder / kScratchFolder / fmt::format("bundle-{}", process);
}

struct removed_folder {
  explicit removed_folder(std::filesystem::path folder) : path{std::move(folder)} {}
  removed_folder(removed_folder const&) = delete;
  removed_folder& operator=(removed_folder const&) = delete;
  ~removed_folder() {
    auto ignored = std::error_code{};
    remove_all(path, ignored);
  }

  std::filesystem::path path;
};

std::optional<json::object> ask_catalog(std::filesystem::path const& data_folder,
                                        json::object const& request) {
  auto const line = ask_server(data_folder, std::string{kCatalogPrefix} + json::serialize(request));
  if (!line) {
    return std::nullopt;
  }
  if (!line->starts_with(kOkPrefix)) {
    throw std::runtime_error{*line};
  }
  auto answer = json::parse(std::string_view{*line}.substr(kOkPrefix.size())).as_object();
  if (answer.contains("refused")) {
    auto const known = all_refusals();
    auto const found = std::ranges::find(known, text_at(answer, "refused"),
                                         [](refusal_id id) { return row_of(id).wire_code; });
    if (found == known.end()) {  // the server is of another release
      throw std::runtime_error{text_at(answer, "refused")};
    }
    throw catalog_refused{*found};
  }
  return answer;
}

json::object ask_running(std::filesystem::path const& data_folder, json::object const& request) {
  auto answer = std::optional<json::object>{};
  try {
    answer = ask_catalog(data_folder, request);
  } catch (boost::system::system_error const&) {
    throw std::runtime_error{
        "the server stopped before it answered; start it, and see `chepiao catalog list` for the "
        "result (服务在答复前已停止，请启动后用 chepiao catalog list 查看结果)"};
  }
  if (!answer) {
    throw std::runtime_error{
        "the server has stopped, and nothing was changed; try again "
        "(服务已停止，未作任何更改，请重试)"};
  }
  return *std::move(answer);
}

json::object refusal_json(refusal const& why) {
  return {{"refused", row_of(why.code).wire_code}};
}

json::object state_json(catalog_service const& service) {
  auto const sold = service.sold();
  auto ids = json::array{};
  for (auto const each : sold.departures) {
    ids.emplace_back(to_text(each));
  }
  return {{"in_force", std::to_underlying(service.in_force().info.number)},
          {"sold", std::move(ids)},
          {"at_assumed_fares", sold.at_assumed_fares}};
}

void audit_catalog(server& s, std::string what, int status, std::string outcome) {
  s.accounts.audit_log.write({.at = s.env.time.now(),
                              .who = {},
                              .peer = "console",
                              .what = std::move(what),
                              .asked = {},
                              .status = status,
                              .outcome = std::move(outcome)});
}

// The change is made by now, and must be answered even if this fails.
void audit_result(server& s, std::string const& what, int status, std::string outcome) {
  try {
    audit_catalog(s, what, status, std::move(outcome));
  } catch (std::exception const& e) {
    spdlog::error("the result of {} is not in the audit log: {}", what, e.what());
  }
}

// As for other requests: once before it is done, and once with its result.
result<activation_outcome> audited_activation(server& s, version_request request) {
  auto what = fmt::format("catalog {} --on-conflict {}", name_of(request.origin.source),
                          name_of(request.on_conflict));
  if (request.guard && !request.guard->accepted.empty()) {
    what += fmt::format(" --accept {}", fmt::join(names_of(request.guard->accepted), ","));
  }
  auto const in_force = [](catalog_version number) {
    return fmt::format("version {} is in force", std::to_underlying(number));
  };
  audit_catalog(s, what, 0, in_force(s.catalogs.service.in_force().info.number));
  auto outcome = s.catalogs.service.activate(std::move(request));
  if (outcome && outcome->version) {
    audit_result(s, what, 200, in_force(outcome->version->number));
  } else {
    auto const& row = row_of(outcome ? outcome->refusal() : outcome.error().code);
    audit_result(s, what, row.http_status, std::string{row.wire_code});
  }
  return outcome;
}

std::filesystem::path handed_over(server const& s, json::object const& asked) {
  return handover_folder(s.config.folder, asked.at("process").to_number<std::int64_t>());
}

json::object schedule_json(server& s, json::object const& asked) {
  auto const handed = draft_store{s.env.files, handed_over(s, asked), s.env.random};
  auto const source = handed.get(text_at(asked, "draft")).value();
  auto request = handed.request_for(source->feed.value());
  request.now = s.env.time.now();
  auto const& when = source->schedule.value();
  auto const what = fmt::format("catalog import --at {} --on-conflict {}", to_rfc3339_utc(when.at),
                                name_of(when.on_conflict));
  audit_catalog(s, what, 0, "");
  auto const id = s.drafts.service.schedule_import(request, when);
  if (!id) {
    auto const& row = row_of(id.error().why.code);
    audit_result(s, what, row.http_status, std::string{row.wire_code});
    return refusal_json(id.error().why);
  }
  audit_result(s, what, 200, "draft " + *id);
  return {{"draft", *id}};
}

json::object activation_json(server& s, json::object const& asked) {
  auto request =
      version_request{.content = load_bundle(s.env.files, handed_over(s, asked)),
                      .parent = version_at(asked, "parent"),
                      .origin = {.source = version_source_named(text_at(asked, "source")).value(),
                                 .comment = text_at(asked, "comment"),
                                 .restores = version_at(asked, "restores")},
                      .on_conflict = conflict_policy_named(text_at(asked, "on_conflict")).value()};
  if (auto const* const accepted = asked.if_contains("accepted");
      accepted != nullptr && accepted->is_array()) {
    request.guard = {risks_named(json::value_to<std::vector<std::string>>(*accepted)).value()};
  }
  auto const outcome = asked.at("dry_run").as_bool()
                           ? s.catalogs.service.preview(request.content, request.guard)
                           : audited_activation(s, std::move(request));
  if (!outcome) return refusal_json(outcome.error());
  auto departures = std::vector<departure_id>{};
  for (auto const& each : outcome->impact.listed) {
    departures.push_back(each.departure);
    if (each.successor != each.departure) departures.push_back(each.successor);
  }
  auto out = outcome_json(*outcome);
  if (auto const lines = unreachable_report(s, departures); !lines.empty()) {
    out["unreachable"] = json::value_from(lines);
  }
  return out;
}

}  // namespace

catalog_refused::catalog_refused(refusal_id code)
    : std::runtime_error{fmt::format(
          "{}: {} ({})", row_of(code).wire_code, row_of(code).text_en, row_of(code).text_zh)},
      code_{code} {}

std::optional<catalog_state_answer> ask_catalog_state(std::filesystem::path const& data_folder) {
  auto const answer = ask_catalog(data_folder, {{"do", "state"}});
  if (!answer) {
    return std::nullopt;
  }
  auto out = catalog_state_answer{
      .in_force = version_at(*answer, "in_force"),
      .sold = {.departures = {}, .at_assumed_fares = answer->at("at_assumed_fares").as_bool()}};
  for (auto const& each : answer->at("sold").as_array()) {
    out.sold.departures.push_back(parse_departure_id(each.as_string()).value());
  }
  return out;
}

json::object ask_activation(std::filesystem::path const& data_folder,
                            version_request const& request,
                            bool is_dry_run) {
  auto files = system_io{};
  auto const folder = removed_folder{handover_folder(data_folder, ::getpid())};
  save_bundle(files, folder.path, request.content);
  return ask_running(
      data_folder, {{"do", "activate"},
                    {"process", ::getpid()},
                    {"parent", std::to_underlying(request.parent)},
                    {"source", name_of(request.origin.source)},
                    {"comment", request.origin.comment},
                    {"restores", std::to_underlying(request.origin.restores)},
                    {"on_conflict", name_of(request.on_conflict)},
                    {"accepted", request.guard ? json::value_from(names_of(request.guard->accepted))
                                               : json::value{}},
                    {"dry_run", is_dry_run}});
}

// The server may be unable to read the source, so it gets a copy in a draft store of its own.
std::string ask_scheduled_import(std::filesystem::path const& data_folder,
                                 import_request const& request,
                                 draft_schedule const& when) {
  auto files = system_io{};
  auto random = system_rng{};
  auto const folder = removed_folder{handover_folder(data_folder, ::getpid())};
  auto const id = draft_store{files, folder.path, random}.add_import(request, when).value();
  return text_at(
      ask_running(data_folder, {{"do", "schedule"}, {"process", ::getpid()}, {"draft", id}}),
      "draft");
}

bool is_catalog_request(std::string_view line) {
  return line.starts_with(kCatalogPrefix);
}

std::string answer_catalog_request(server& s, std::string_view line) {
  auto task = std::packaged_task<json::object()>{
      [&s, asked = json::parse(line.substr(kCatalogPrefix.size())).as_object()] {
        auto const action = text_at(asked, "do");
        if (action == "state") {
          return state_json(s.catalogs.service);
        }
        return action == "schedule" ? schedule_json(s, asked) : activation_json(s, asked);
      }};
  auto answer = task.get_future();
  auto const ok = [](json::object const& body) {
    return std::string{kOkPrefix} + json::serialize(body);
  };
  if (s.sales.writer.figures().storage_full) {
    return ok(refusal_json(refusal_code::storage_full));
  }
  if (!s.catalogs.service.run(std::move(task))) {
    return ok(refusal_json(refusal_code::overloaded));
  }
  // A decided activation waits for room on the disk. This thread must not: a stop waits for it.
  while (answer.wait_for(milliseconds{100}) != std::future_status::ready) {
    if (s.sales.writer.figures().storage_full) {
      return "failed: the disk is full, and the change may take effect once there is room; then "
             "see "
             "`chepiao catalog list` (磁盘已满，变更可能在腾出空间后生效，请届时查看版本列表)";
    }
  }
  return ok(answer.get());
}

}  // namespace chepiao::app
