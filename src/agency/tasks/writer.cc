#include "agency/tasks/writer.h"

#include <algorithm>
#include <chrono>
#include <iterator>

#include <pthread.h>
#include <sqlite3.h>

#include "agency/dispatch/codec.h"
#include "agency/tasks/replay.h"
#include "platform/base/bytes.h"
#include "platform/base/check.h"
#include "platform/base/lease_deadline.h"
#include "platform/db/postgres.h"
#include "platform/db/transaction.h"
#include "platform/journal/durable_write.h"

namespace chepiao::bureau {
namespace {

constexpr auto kSleepMax = milliseconds{500};  // the wall clock may be set
constexpr auto kDeafAfter = std::chrono::seconds{5};  // of one flush: a backup, a disk that hangs
// One request for a thousand terminals leads to two thousand events. A row of the journal has not
// many more, for it is decoded in one piece, and `moment` numbers all lines that follow from it.
constexpr auto kEventsOfRow = std::size_t{10'000};
constexpr auto kLogPages = 16'384;                   // 64 MiB
constexpr auto kTailMax = std::uint64_t{256} << 20;  // bytes; a snapshot is due much earlier

}  // namespace

writer::writer(parts given, limits most)
    : given_{given},
      limits_{most},
      on_fatal_{
          [](std::string const& why) { journal::exit_after_failed_write(kJournalName, why); }},
      backlog_{given.db, given.books, given.gate, most.books_lag},
      checkpoints_{given.db, kLogPages},
      end_{given.log.end()} {
  now_ = std::max(end_.at, given_.time.now());
  last_snapshot_ = now_;
  figures_.tasks = given_.state.count();
  figures_.durable_seq = end_.seq;
}

writer::~writer() {
  stop();
}

void writer::add(chore& one) {
  chores_.push_back(&one);
}

void writer::on_fatal(std::function<void(std::string const&)> handler) {
  on_fatal_ = std::move(handler);
}

void writer::on_touched(std::function<void(std::set<agency::terminal_id> const&)> handler) {
  on_touched_ = std::move(handler);
}

void writer::start() {
  CHECK(!thread_.joinable());
  thread_ = std::thread{[this] { run(); }};
  ::pthread_setname_np(thread_.native_handle(), "bureau");
}

void writer::stop() {
  {
    auto const lock = std::lock_guard{mutex_};
    is_stopping_ = true;
  }
  bell_.notify_all();
  if (thread_.joinable()) {
    thread_.join();
  }
}

void writer::ring() {
  {
    auto const lock = std::lock_guard{mutex_};
    has_rung_ = true;
  }
  bell_.notify_all();
}

void writer::enqueue(request asked, books are) {
  if (are == books::needed) {
    asked = [this, then = std::move(asked)](std::optional<refusal_id> refused) mutable {
      if (!refused) {
        need_books();
      }
      then(refused);
    };
  }
  auto const no = [&]() -> std::optional<refusal_id> {
    auto const lock = std::lock_guard{mutex_};
    if (is_stopping_) {
      return refusal_code::stopping;
    }
    if (is_full_) {
      return full_refusal_;
    }
    if (queued_.size() >= limits_.queue_max) {
      ++figures_.shed;
      return refusal_code::overloaded;
    }
    queued_.push_back(std::move(asked));
    return std::nullopt;
  }();
  if (no) {
    asked(no);
  } else {
    bell_.notify_all();
  }
}

void writer::insist(request asked) {
  auto lock = std::unique_lock{mutex_};
  if (!is_stopping_) {
    insisted_.push_back(std::move(asked));
    lock.unlock();
    bell_.notify_all();
  } else {
    lock.unlock();
    asked(refusal_code::stopping);
  }
}

writer::figures writer::count() const {
  auto const lock = std::lock_guard{mutex_};
  auto out = figures_;
  out.queue_depth = queued_.size();
  out.is_full = is_full_ && full_refusal_ == refusal_code::storage_full;
  return out;
}

void writer::run() {
  postgres::let_reads_wait(given_.db);
  given_.gate.belongs_to(std::this_thread::get_id(), [this] { ring(); });
  auto lock = std::unique_lock{mutex_};
  while (rest(lock)) {
    auto taken = take_requests();
    lock.unlock();
    try {
      turn(taken);
    } catch (std::exception const& e) {  // the books cannot be read
      fail(e.what());
      std::erase(taken, nullptr);  // those that had their turn
      turn(taken);                 // refuses the others, and all who wait for an answer
    }
    lock.lock();
  }
  lock.unlock();
  end();
}

// Under the mutex.
std::vector<writer::request> writer::take_requests() {
  auto taken = std::exchange(insisted_, {});
  auto const count = std::min(queued_.size(), limits_.batch_max);
  auto const last = queued_.begin() + static_cast<std::ptrdiff_t>(count);
  std::move(queued_.begin(), last, std::back_inserter(taken));
  queued_.erase(queued_.begin(), last);
  return taken;
}

// Sleeps while there is nothing to do; false: it is over.
bool writer::rest(std::unique_lock<std::mutex>& lock) {
  auto const has_requests = [&] { return !queued_.empty() || !insisted_.empty(); };
  if (!has_requests() && !is_stopping_ && !has_rung_) {
    lock.unlock();
    auto const pause = nap();
    lock.lock();
    bell_.wait_for(lock, pause, [&] { return has_requests() || is_stopping_ || has_rung_; });
  }
  has_rung_ = false;
  return has_requests() || !is_stopping_;
}

milliseconds writer::nap() const {
  if (is_dead_) {
    return kSleepMax;
  }
  auto pause = std::min(kSleepMax, backlog_.patience().value_or(kSleepMax));
  auto const clock = std::max(now_, given_.time.now());
  auto const wait_for = [&](std::optional<instant> due) {
    if (due) {
      pause = std::clamp(*due - clock, milliseconds{0}, pause);
    }
  };
  wait_for(given_.state.next_due());
  for (auto const* one : chores_) {
    wait_for(one->next_due());
  }
  return pause;
}

// Terminals spoke while it was busy with a snapshot or a schedule, or the leader was paused, and
// nobody listened: as after a restart they have their full time again.
void writer::resume_after_pause() {
  auto const now = std::chrono::steady_clock::now();
  auto const before = std::exchange(looked_at_, now);
  if (is_paused() || (before && now - *before > kDeafAfter + kSleepMax)) {
    given_.state.resume(now_);
  }
}

void writer::turn(std::vector<request>& asked) {
  now_ = std::max(now_, given_.time.now());
  if (!is_dead_) {
    resume_after_pause();
    if (given_.gate.is_called_for()) {  // a reader is not kept waiting for this turn's flushes
      enter_backlog();
    }
  }
  if (!is_dead_) {
    for (auto* one : chores_) {
      one->look(now_);
    }
    pass_time();
  }
  for (auto& one : asked) {
    std::exchange(one, nullptr)(is_dead_ ? std::optional{refusal_when_dead()} : std::nullopt);
    if (events_open_ >= kEventsOfRow) {
      flush();
    }
  }
  flush();
}

void writer::pass_time() {
  for (auto i = std::size_t{0}; i < limits_.batch_max; ++i) {
    auto const due = given_.state.next_due();
    if (!due || *due > now_) {
      return;
    }
    need_books();  // they must know a request before the engine forgets it
    auto const before = open_.size();
    auto const passed = carry_out(agency::pass_time{});
    // A timer that is due and changes nothing would be due for ever.
    CHECK(passed && open_.size() > before);
  }
}

result<agency::reply> writer::carry_out(agency::command const& asked) {
  auto decided = given_.state.decide(asked, now_);
  if (!decided) {
    return std::unexpected{std::move(decided).error()};
  }
  if (!decided->happened.empty()) {
    for (auto const& one : decided->happened) {
      given_.state.apply(one, now_);
      touch(one);
    }
    events_open_ += decided->happened.size();
    open_.push_back({.at = now_, .events = std::move(decided->happened)});
  }
  return std::move(decided->answer);
}

void writer::touch(agency::event const& happened) {
  std::visit(
      [&](auto const& one) {
        if constexpr (requires { one.terminal; }) {
          touched_.insert(one.terminal);
        }
        if constexpr (requires { agency::task_id{one.task}; }) {
          if (auto const task = given_.state.find(one.task)) {
            touched_.insert(task->terminal);
          }
        }
      },
      happened);
}

void writer::need_books() {
  are_books_needed_ = true;
  enter_backlog();
}

void writer::enter_backlog() {
  if (!is_dead_) {
    make([this] { backlog_.enter(); });
  }
}

void writer::write(step one) {
  papers_.push_back(std::move(one));
}

void writer::write_after(step one) {
  are_books_needed_ = true;
  afterwards_.push_back(std::move(one));
}

void writer::when_durable(request tell) {
  answers_.push_back(std::move(tell));
}

void writer::when_journaled(request tell) {
  first_answers_.push_back(std::move(tell));
}

// The order is what makes it safe to die anywhere: papers without a task are removed at the next
// start, a task without its line in the books is entered then, and nobody was told anything before
// the journal held it.
void writer::flush() {
  auto const begin = std::chrono::steady_clock::now();
  auto const records = open_.size();
  auto const wrote = records > 0;
  auto const is_journaled =
      !is_dead_ && make([this] { write_papers(); }) && make([this] { write_journal(); });
  auto const may_lag = !std::exchange(are_books_needed_, false) && !backlog_.is_due();
  if (may_lag || !first_answers_.empty()) {
    backlog_.about_to_tell();
  }
  tell(first_answers_, is_journaled);
  auto const is_kept = is_journaled && (may_lag || make([this] { backlog_.enter(afterwards_); }));
  auto const took = std::chrono::steady_clock::now() - begin;
  if (is_kept && (std::exchange(was_full_, false) || took > kDeafAfter)) {
    // Terminals spoke and nobody listened: as after a restart they have their full time again.
    given_.state.resume(std::max(now_, given_.time.now()));
  }
  if (wrote) {
    auto const tasks = given_.state.count();
    auto const lock = std::lock_guard{mutex_};
    figures_.tasks = tasks;
    ++figures_.batches;
    figures_.records += records;
    figures_.durable_seq = end_.seq;
    figures_.flush_microseconds += static_cast<std::uint64_t>(
        std::chrono::duration_cast<std::chrono::microseconds>(took).count());
  }
  open_.clear();
  events_open_ = 0;
  papers_.clear();
  afterwards_.clear();
  if (is_kept) {
    auto const touched = std::exchange(touched_, {});
    if (on_touched_ && !touched.empty()) {
      on_touched_(touched);
    }
  }
  tell(answers_, is_kept);
  if (is_kept) {
    take_snapshot_when_due();
    keep_house(begin, wrote);
  }
}

void writer::tell(std::vector<request>& all, bool is_kept) {
  for (auto& each : std::exchange(all, {})) {
    each(is_kept ? std::nullopt : std::optional{refusal_when_dead()});
  }
}

void writer::write_papers() {
  if (papers_.empty()) {
    return;
  }
  given_.db.execute("PRAGMA synchronous = FULL");
  auto all = transaction{given_.db};
  for (auto& one : papers_) {
    one();
  }
  all.commit();
}

void writer::write_journal() {
  if (open_.empty()) {
    return;
  }
  auto payload = agency::encode(open_);
  end_ = given_.log.append(now_, static_cast<std::uint32_t>(open_.size()), payload);
  remember(std::move(payload));
  backlog_.add(end_, std::exchange(open_, {}));
}

// For the next snapshot.
void writer::remember(std::vector<std::byte> payload) {
  bytes_since_ += payload.size();
  if (bytes_since_ > kTailMax) {
    tail_.reset();
  } else if (tail_) {
    tail_->end = end_;
    tail_->rows.push_back(std::move(payload));
  }
}

// Tries until there is room on the disk; false: the bureau ends before.
bool writer::make(std::function<void()> const& write) {
  auto const attempt = [&] {
    try {
      write();
    } catch (sql::error const& e) {  // of bureau.db
      if (e.cause() == failure_cause::storage_full) {
        throw journal::storage_full{e.what()};
      }
      if (e.primary_code() == SQLITE_BUSY) {
        throw journal::storage_locked{e.what()};
      }
      throw;
    }
  };
  auto const is_written = journal::write_durably(
      attempt, [&](refusal_id why) { return wait_for_room(why); },
      [&](char const* why) { fail(why); });
  if (is_written && is_full_.exchange(false)) {
    given_.gate.set_stuck(false);
  }
  return is_written;
}

// Who comes meanwhile is refused: nothing can be decided on top of what may never be written.
bool writer::wait_for_room(refusal_id why) {
  try {
    backlog_.enter();               // the log of bureau.db may have room still
  } catch (sql::error const&) {  // it is met again when they are due
  }
  auto lock = std::unique_lock{mutex_};
  is_full_ = was_full_ = true;
  full_refusal_ = why;
  given_.gate.set_stuck(true);  // that may take long: no reader waits for it
  auto refused = std::exchange(queued_, {});
  lock.unlock();
  for (auto& one : refused) {
    one(why);
  }
  lock.lock();
  bell_.wait_for(lock, journal::kFullDiskRetry, [&] { return is_stopping_; });
  is_dead_ = is_stopping_;
  return !is_dead_;
}

void writer::fail(std::string const& why) {
  is_dead_ = true;
  has_failed_ = true;
  given_.gate.set_stuck(true);
  on_fatal_(why);
  for (auto* one : chores_) {
    one->stop();  // or long polls would wait until the process ends
  }
}

refusal_id writer::refusal_when_dead() const {
  return has_failed_ ? refusal_code::storage_failed : refusal_code::stopping;
}

void writer::take_snapshot_when_due() {
  auto const is_due = now_ - last_snapshot_ >= limits_.snapshot_every ||
                      bytes_since_ >= limits_.snapshot_every_bytes;
  if (!is_due || bytes_since_ == 0 || given_.shelf.is_busy()) {
    return;
  }
  if (tail_ && given_.shelf.can_go_on()) {
    given_.shelf.write_later(*std::exchange(tail_, journal_tail{}));
    last_snapshot_ = now_;
    bytes_since_ = 0;
  } else {
    take_snapshot();
  }
}

// At once; meanwhile nobody is answered.
void writer::take_snapshot() {
  enter_backlog();
  given_.shelf.write_later(snapshot_of(given_.state, end_));
  tail_ = journal_tail{};
  last_snapshot_ = now_;
  bytes_since_ = 0;
}

void writer::keep_house(std::chrono::steady_clock::time_point now, bool wrote) {
  auto const is_idle = !wrote && !is_house_kept_ && now - last_wrote_ > journal::kIdleAfter;
  if (!wrote && !is_idle && !checkpoints_.is_due()) {
    return;
  }
  try {
    given_.log.keep_house(wrote ? journal::lull::short_gap : journal::lull::idle);
    if (checkpoints_.is_due()) {
      enter_backlog();  // so that no reader waits meanwhile
      checkpoints_.make();
    }
    is_house_kept_ = is_idle;
    last_wrote_ = wrote ? now : last_wrote_;
  } catch (std::exception const& e) {
    fail(e.what());
  }
}

void writer::end() {
  enter_backlog();
  for (auto* one : chores_) {
    one->stop();
  }
  if (!is_dead_ && bytes_since_ > 0 && !given_.shelf.is_busy()) {
    take_snapshot();
  }
}

}  // namespace chepiao::bureau
