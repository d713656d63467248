#include "platform/runtime/job_board.h"

#include <algorithm>
#include <exception>
#include <system_error>
#include <utility>

#include "platform/base/failure.h"
#include "platform/base/guarded_clock.h"
#include "platform/base/lease_deadline.h"
#include "platform/runtime/job_record.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kSaidBytesMax = std::size_t{1'000};

std::optional<seconds> time_of_job(job const& what) {
  return what.schedule ? what.schedule() : what.at;
}

}  // namespace

job_board::job_board(
    std::vector<job> jobs, std::filesystem::path file, io& files, clock& time, midnight begins)
    : file_{std::move(file)}, files_{files}, time_{time}, midnight_{std::move(begins)} {
  auto known = read_job_histories(files_, file_);
  for (auto& one : jobs) {
    auto history = known[one.name];
    entries_.push_back({.what = std::move(one), .history = std::move(history)});
  }
}

// The newest time at which it was to be run, where it was not; else the next one.
instant job_board::due_at(entry const& e, instant now) const {
  auto const at = time_of_job(e.what).value_or(e.what.at);
  auto const today = midnight_(now, 0) + at;
  auto const last = today <= now ? today : midnight_(now, -1) + at;
  // A run that a wrong clock has dated ahead must not keep the job from running until then.
  if (e.history.started_at > now + std::chrono::hours{1}) return last;
  if (e.history.started_at < last) {
    return e.what.not_before ? std::max(last, e.what.not_before()) : last;
  }
  return today > now ? today : midnight_(now, 1) + at;
}

job_view job_board::view(entry const& e) const {
  return {.name = e.what.name,
          .text_zh = e.what.text_zh,
          .text_en = e.what.text_en,
          .at = time_of_job(e.what).value_or(e.what.at),
          .is_running = e.is_running || e.is_asked_for,
          .next = due_at(e, time_.now()),
          .history = e.history};
}

std::vector<job_view> job_board::list() const {
  auto const lock = std::lock_guard{mutex_};
  auto out = std::vector<job_view>{};
  for (auto const& e : entries_) {
    if (time_of_job(e.what)) {
      out.push_back(view(e));
    }
  }
  return out;
}

std::optional<job_view> job_board::view_of(std::string_view name) {
  auto const lock = std::lock_guard{mutex_};
  auto const* const e = find(name);
  return e == nullptr ? std::nullopt : std::optional{view(*e)};
}

job_board::entry* job_board::find(std::string_view name) {
  auto const at =
      std::ranges::find_if(entries_, [&](auto const& e) { return e.what.name == name; });
  return at == entries_.end() ? nullptr : &*at;
}

result<job_view> job_board::ask_for(std::string_view name) {
  auto const lock = std::lock_guard{mutex_};
  auto* const e = find(name);
  if (e == nullptr) return refuse(refusal_code::unknown_job);
  if (e->is_running || e->is_asked_for) return refuse(refusal_code::job_running);
  e->is_asked_for = true;
  return view(*e);
}

result<job_view> job_board::set_paused(std::string_view name, bool is_paused) {
  auto const writing = std::lock_guard{file_mutex_};
  auto lock = std::unique_lock{mutex_};
  auto* const e = find(name);
  if (e == nullptr) return refuse(refusal_code::unknown_job);
  auto all = histories();
  all[e->what.name].is_paused = is_paused;
  lock.unlock();
  try {
    files_.write_atomic(file_, to_bytes(all));
  } catch (std::system_error const& failure) {  // after a restart nobody would know of it
    return refuse(report_failure("pausing a daily job", failure));
  }
  lock.lock();
  e->history.is_paused = is_paused;
  return view(*e);
}

result<job_view> job_board::pause(std::string_view name) {
  return set_paused(name, true);
}

result<job_view> job_board::resume(std::string_view name) {
  return set_paused(name, false);
}

std::map<std::string, job_history> job_board::histories() const {
  auto all = std::map<std::string, job_history>{};
  for (auto const& e : entries_) {
    all.emplace(e.what.name, e.history);
  }
  return all;
}

// Jobs delete what is old, and report on days that have ended.
bool job_board::runs_by_itself(entry const& e) const {
  return !e.history.is_paused && time_of_job(e.what) && !is_in_doubt(time_);
}

bool job_board::run_next() {
  auto lock = std::unique_lock{mutex_};
  auto const now = time_.now();
  auto const next = std::ranges::find_if(entries_, [&](entry const& e) {
    return e.is_asked_for || (runs_by_itself(e) && due_at(e, now) <= now);
  });
  if (next == entries_.end()) {
    return false;
  }
  auto const was_asked_for = std::exchange(next->is_asked_for, false);
  auto const leader_pauses = pauses_ended();
  next->is_running = true;
  next->history.started_at = now;
  lock.unlock();
  auto outcome = job_outcome::done;
  auto said = std::string{};
  try {
    said = next->what.work();
  } catch (std::exception const& e) {
    outcome = job_outcome::failed;
    said = e.what();
  }
  said = shortened(said, kSaidBytesMax);
  auto const writing = std::lock_guard{file_mutex_};
  lock.lock();
  next->is_running = false;
  // A job that a pause of the cluster's leader has cut short gets one more run.
  next->is_asked_for = outcome == job_outcome::failed && !was_asked_for &&
                       (is_paused() || pauses_ended() != leader_pauses);
  next->history.ended_at = time_.now();
  next->history.outcome = outcome;
  next->history.said = std::move(said);
  auto const all = histories();
  lock.unlock();
  try {
    files_.write_atomic(file_, to_bytes(all));
  } catch (std::system_error const& e) {  // it is done again after a restart, no harm
    report_failure("recording a daily job", e);
  }
  return true;
}

std::optional<instant> job_board::next_due() const {
  auto const lock = std::lock_guard{mutex_};
  auto const now = time_.now();
  auto next = std::optional<instant>{};
  for (auto const& e : entries_) {
    if (e.is_asked_for) {
      return now;
    }
    if (runs_by_itself(e)) {
      next = std::min(next.value_or(instant::max()), due_at(e, now));
    }
  }
  return next;
}

}  // namespace chepiao
