#include "server/wiring/clock_check.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <system_error>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "platform/base/failure.h"
#include "platform/db/mount.h"
#include "platform/runtime/job_record.h"
#include "platform/text/byte_view.h"
#include "platform/text/scan.h"

namespace chepiao::app {
namespace {

constexpr auto kEvidenceFile = "clock";

// Two times, a number of seconds and `true` or `false`, with blanks between.
std::optional<clock_evidence> read_evidence(module_environment const& env) {
  constexpr auto kBytesMax = 1000;
  auto const bytes = env.files.read(env.config.folder / kEvidenceFile, kBytesMax);
  auto text = bytes ? chars_of(*bytes) : std::string_view{};
  auto const sure = parse_rfc3339(take_field(text, ' '));
  auto const claimed = parse_rfc3339(take_field(text, ' '));
  auto const claimed_for = parse_integer<std::int64_t>(take_field(text, ' '));
  if (!sure || !claimed || !claimed_for) return std::nullopt;
  return clock_evidence{*sure, *claimed, seconds{*claimed_for}, text.starts_with("true")};
}

}  // namespace

clock_check::clock_check(module_environment const& env,
                         guarded_clock& time,
                         journal::position const& journal_end)
    : env_{env},
      time_{time},
      is_active_{&env.time == &time && !postgres::find_mount(env.config.folder)} {
  if (!is_active_) return;
  // A server that sells nothing adds nothing to the journal, but it runs its jobs every day.
  auto last_job = journal_end.seq == 0 ? time.now() : instant{};
  for (auto const& [name, history] : read_job_histories(env.files, env.config.folder / "jobs")) {
    last_job = std::max(last_job, history.started_at);
  }
  time.check_against({.journal_end = journal_end.at,
                      .last_run = last_job,
                      .evidence = journal_end.seq == 0 ? std::nullopt : read_evidence(env)},
                     std::chrono::days{env.config.arguments.clock_gap_days});
  store(time.review());  // before the journal has a time that the next start would take as sure
  if (time.status() == clock_status::unconfirmed) {
    spdlog::error(
        "the system clock says {}, but this server last ran at {}. Nothing is sold until you "
        "correct the clock, or confirm it on the dashboard or with `chepiao clock confirm --data "
        "{}`",
        to_rfc3339_utc(time.system_time()), to_rfc3339_utc(time.now()), env.config.folder.string());
  } else if (time.status() == clock_status::behind) {
    spdlog::warn(
        "the system clock says {}, but the journal ends at {}. Orders are decided at the journal's "
        "time until you correct the clock, or confirm it on the dashboard",
        to_rfc3339_utc(time.system_time()), to_rfc3339_utc(journal_end.at));
  } else if (time.status() == clock_status::doubtful) {
    spdlog::warn(
        "the system clock says {}, over a week after this server last ran. Scheduled work waits "
        "for a day, or until you correct the clock or confirm it on the dashboard",
        to_rfc3339_utc(time.system_time()));
  }
}

void clock_check::start() {
  if (!is_active_) return;
  runner_.start([this] {
    auto const evidence = time_.review();
    if (std::chrono::abs(evidence.sure - stored_at_) >= std::chrono::minutes{10}) store(evidence);
    return milliseconds::max();
  });
}

void clock_check::stop() {
  runner_.stop();
  if (is_active_) store(time_.review());
}

// Older evidence only makes the next start more careful.
void clock_check::store(clock_evidence const& evidence) {
  stored_at_ = evidence.sure;
  if (!exists(env_.config.folder / "journal.db")) return;  // it would bring a deleted folder back
  auto const text =
      fmt::format("{} {} {} {}\n", to_rfc3339_utc(evidence.sure), to_rfc3339_utc(evidence.claimed),
                  std::chrono::floor<seconds>(evidence.claimed_for).count(), evidence.has_leapt);
  try {
    env_.files.write_atomic(env_.config.folder / kEvidenceFile, bytes_of(text));
  } catch (std::system_error const& e) {
    report_failure("recording the time", e);
  }
}

}  // namespace chepiao::app
