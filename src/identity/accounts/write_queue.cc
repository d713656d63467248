#include "identity/accounts/write_queue.h"

#include <algorithm>
#include <exception>
#include <utility>

#include <pthread.h>

#include "platform/base/check.h"
#include "platform/base/failure.h"
#include "platform/db/transaction.h"

namespace chepiao {
namespace {

// Each job prolongs a peak by this much, so 1,000 a second sustain it.
constexpr auto kPeakPerJob = milliseconds{1};
constexpr auto kPeakAheadMax = milliseconds{50};
// A flush costs far more CPU than a row. Jobs that finish together also share the journal's flush.
constexpr auto kPeakCommitInterval = milliseconds{4};

}  // namespace

refusal_id refusal_of(write_outcome outcome) {
  CHECK(outcome != write_outcome::durable);
  switch (outcome) {
    case write_outcome::disk_full:
      return refusal_code::storage_full;
    case write_outcome::failed:
      return refusal_code::storage_failed;
    case write_outcome::stopping:
      return refusal_code::stopping;
    case write_outcome::overloaded:
    case write_outcome::durable:
      break;
  }
  return refusal_code::overloaded;
}

write_queue::write_queue(std::unique_ptr<identity_db> db,
                         std::size_t queue_max,
                         milliseconds company_within)
    : db_{std::move(db)},
      queue_max_{queue_max},
      company_within_{company_within},
      thread_{[this] { run(); }} {
  ::pthread_setname_np(thread_.native_handle(), "identity");
}

write_queue::~write_queue() {
  stop();
}

void write_queue::post(std::unique_ptr<write_job> job, writing when) {
  if (auto const refused = take(job, when)) {
    job->finish(*refused);
  } else {
    changed_.notify_one();
  }
}

std::optional<write_outcome> write_queue::take(std::unique_ptr<write_job>& job, writing when) {
  auto const guard = std::lock_guard{mutex_};
  if (stopping_) {
    return write_outcome::stopping;
  }
  if (queue_.size() >= queue_max_) {
    return write_outcome::overloaded;
  }
  queue_.push_back(std::move(job));
  is_urgent_ |= when == writing::now;
  return std::nullopt;
}

void write_queue::stop() {
  {
    auto const guard = std::lock_guard{mutex_};
    stopping_ = true;
  }
  changed_.notify_one();
  if (thread_.joinable()) {
    thread_.join();
  }
}

void write_queue::run() {
  auto lock = std::unique_lock{mutex_};
  while (true) {
    changed_.wait(lock, [&] { return stopping_ || !queue_.empty(); });
    if (queue_.empty()) {
      return;
    }
    changed_.wait_for(lock, company_within_, [&] { return stopping_ || is_urgent_; });
    if (is_busy_) {
      auto const due = batch_started_ + kPeakCommitInterval;
      lock.unlock();
      std::this_thread::sleep_until(due);
      lock.lock();
    }
    is_urgent_ = false;
    auto jobs = std::exchange(queue_, {});
    lock.unlock();
    track_peak(jobs.size());
    auto const outcome = commit(jobs);
    for (auto const& job : jobs) {
      job->finish(outcome);
    }
    jobs.clear();
    lock.lock();
  }
}

void write_queue::track_peak(std::size_t jobs) {
  auto const now = batch_started_ = std::chrono::steady_clock::now();
  is_busy_ = jobs >= kBusyBatch || now < peak_ends_;
  if (is_busy_) {
    auto const added = kPeakPerJob * static_cast<milliseconds::rep>(jobs);
    peak_ends_ = std::min(std::max(peak_ends_, now) + added, now + kPeakAheadMax);
  }
}

write_outcome write_queue::commit(batch const& jobs) {
  try {
    auto work = transaction{db_->connection};
    for (auto const& job : jobs) {
      job->write(*db_);
    }
    work.commit();
  } catch (std::exception const& e) {
    // A full disk must not end the sale: whoever waits is told that nothing was stored.
    return report_failure("storing accounts", e) == refusal_code::storage_full
               ? write_outcome::disk_full
               : write_outcome::failed;
  }
  for (auto const& job : jobs) {
    try {
      job->after_commit(*db_);
    } catch (std::exception const& e) {
      report_failure("tidying after a change of accounts", e);  // it is durable all the same
    }
  }
  return write_outcome::durable;
}

}  // namespace chepiao
