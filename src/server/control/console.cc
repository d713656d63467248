#include "server/control/console.h"

#include <algorithm>
#include <array>
#include <exception>
#include <filesystem>
#include <string_view>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "identity/accounts/access_control.h"
#include "identity/accounts/form.h"
#include "platform/text/scan.h"
#include "platform/text/utf8.h"
#include "server/console/audit_snapshots.h"
#include "server/control/catalog_control.h"
#include "server/control/event_control.h"
#include "server/control/operations.h"
#include "server/control/restore_report.h"
#include "server/control/unreachable_report.h"
#include "server/storage/key_rotation.h"

namespace chepiao::app {
namespace {

constexpr auto kTextBytesMax = std::size_t{4'000};
constexpr auto kTakeOverRequest = std::string_view{"take-over"};

std::string run_operation(server& s, std::string const& line) {
  if (line == kTakeOverRequest) {
    auto const done = s.connected.take_over();
    return done ? "ok\tthis server sells"
                : fmt::format("failed: {}", row_of(done.error().code).text_en);
  }
  if (is_event_request(line)) {
    return answer_event_request(s.events, line);
  }
  auto const version = s.catalog.current();
  return operations{s.sales.writer, version->schedule(),     s.accounts.service,
                    s.jobs.board(), [&s] { s.jobs.wake(); }, s.clock_guard()}(line);
}

std::string roles_of(identity const& people, std::string_view username) {
  auto const book = people.access().book();
  auto out = std::string{};
  for (auto const& each : book->grants()) {
    if (people.username_of(each.holder) == normal_username(username)) {
      out += fmt::format("{}{} in {}", out.empty() ? "" : ", ", each.role, each.where.text());
    }
  }
  return out;
}

// How that stands which the line is about; empty where there is nothing to see.
std::string seen(server& s, std::string_view line) {
  auto const order = line.substr(0, line.find(' '));
  auto const rest = line.substr(std::min(order.size() + 1, line.size()));
  auto const thing = rest.substr(0, rest.find(' '));
  if (order.ends_with("-staff")) {
    return roles_of(s.accounts.service, thing);
  }
  auto const version = s.catalog.current();
  if (order.ends_with("-departure")) {
    return api::console::departure_snapshot(version->schedule(), s.sales.writer, thing);
  }
  if (order.ends_with("-job")) {
    return api::console::job_snapshot(version->schedule(), s.jobs.board(), thing);
  }
  return "";
}

// As what staff asks over HTTP: once before it is done, once with what came of it.
void record(server& s, std::string const& line, int status, std::string const& outcome) {
  s.accounts.audit_log.write({.at = s.env.time.now(),
                              .who = {},
                              .peer = "console",
                              .what = repaired_utf8(line),
                              .asked = {},
                              .status = status,
                              .outcome = repaired_utf8(utf8_prefix(outcome, kTextBytesMax))});
}

std::string recorded(server& s, std::string const& line) {
  record(s, line, 0, seen(s, line));
  auto answer = run_operation(s, line);
  try {
    auto const is_done = answer.starts_with("ok");
    auto const now = is_done ? seen(s, line) : "";
    record(s, line, is_done ? 200 : 409, now.empty() ? answer : now);
  } catch (std::exception const& e) {  // it was done, and is told
    spdlog::error("the result of {} is not in the audit log: {}", operations::logged(line),
                  e.what());
  }
  return answer;
}

// Who will not hear of this operation, as the items of its answer.
std::string unreachable_items(server& s, std::string_view line) {
  constexpr auto kAnnounced =
      std::to_array<std::string_view>({"cancel-departure", "shorten-departure", "restock-departure",
                                       "delay-departure", "platform-departure"});
  if (std::ranges::find(kAnnounced, take_field(line, ' ')) == kAnnounced.end()) return {};
  auto const departure = parse_departure_id(take_field(line, ' '));
  auto out = std::string{};
  for (auto const& each :
       departure ? unreachable_report(s, {&*departure, 1}) : std::vector<std::string>{}) {
    out += '\t' + each;
  }
  return out;
}

std::string check_restore_while_serving(server& s) {
  if (s.config.is_rehearsal) {
    return "failed: a rehearsal server calls no provider; stop it first";
  }
  auto text = describe_lost_payments({.data_folder = s.config.folder,
                                      .sales = s.sales_journal(),
                                      .providers = s.payments.office().providers(),
                                      .now = s.env.time.now(),
                                      .timeout = kCheckRestoreTimeout});
  append_to_restore_report(s.config.folder, text);
  std::ranges::replace(text, '\n', '\t');
  return "ok\t" + text;
}

}  // namespace

std::string obey(server& s, std::string const& line) {
  constexpr auto kBackup = std::string_view{"backup "};
  if (line.starts_with("rotate-keys")) {
    require_new_key_on_all_nodes(s.config.folder);
  }
  if (line == kCheckRestoreRequest) {
    return check_restore_while_serving(s);
  }
  if (is_catalog_request(line)) {
    return answer_catalog_request(s, line);
  }
  if (operations::is_one(line) || is_event_request(line) || line == kTakeOverRequest) {
    auto const only_asks =
        line == "jobs" || line == "keys" || line == "staff" || line == "events" || line == "clock";
    auto const unreachable = unreachable_items(s, line);  // before its passengers are moved
    auto answer = only_asks ? run_operation(s, line) : recorded(s, line);
    spdlog::info("{}: {}", operations::logged(line), answer.substr(0, answer.find('\t')));
    return answer.starts_with("ok") ? answer + unreachable : answer;
  }
  if (!line.starts_with(kBackup)) {
    return "failed: unknown order";
  }
  try {
    s.backup_to(std::filesystem::path{line.substr(kBackup.size())});
  } catch (std::exception const& e) {
    auto answer = std::string{"failed: "} + e.what();
    std::ranges::replace(answer, '\n', '\t');  // an answer is one line
    return answer;
  }
  spdlog::info("backed up");
  return "ok";
}

}  // namespace chepiao::app
