#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "agency/dispatch/dispatcher.h"
#include "agency/tasks/backlog.h"
#include "agency/tasks/books_gate.h"
#include "agency/tasks/checkpoints.h"
#include "agency/tasks/snapshots.h"
#include "agency/tasks/told.h"
#include "platform/base/clock.h"
#include "platform/db/sql.h"
#include "platform/journal/journal.h"

namespace chepiao::bureau {

class book_fold;

inline constexpr auto kJournalName = "the agencies' journal";  // in error messages

// Something that has to be done at its time, on the writer's thread.
class chore {
 public:
  virtual ~chore() = default;
  virtual std::optional<instant> next_due() const = 0;
  virtual void look(instant now) = 0;  // may use the writer as a request does
  virtual void stop() {}               // nothing is decided any more; may be called twice
};

// The one thread that decides and writes. In each turn it takes the requests that gathered during
// the last one, decides them, writes papers (durable) and the journal (durable), answers terminals,
// writes the books if they are needed or due, and answers everybody else.
class writer {
 public:
  struct parts {
    journal::log& log;
    clock& time;
    agency::dispatcher& state;
    sql::connection& db;
    book_fold& books;
    books_gate& gate;
    snapshots& shelf;
  };
  struct limits {
    std::size_t queue_max;
    std::size_t batch_max;
    milliseconds books_lag;
    seconds snapshot_every;
    std::uint64_t snapshot_every_bytes;
  };
  writer(parts, limits);
  ~writer();  // stop()

  // Before start().
  void add(chore&);
  void on_fatal(std::function<void(std::string const&)>);
  // Hears of terminals whose work has changed, once that is durable.
  void on_touched(std::function<void(std::set<agency::terminal_id> const&)>);
  void start();
  void stop();

  // Any thread: a piece of work for the writer's thread, or the reason why it will not be done.
  using request = std::move_only_function<void(std::optional<refusal_id>)>;
  // What comes hundreds of times a second does without the books, or calls need_books() itself.
  enum class books : bool { needed, may_lag };
  void enqueue(request, books = books::needed);
  // The same for what cannot be refused for want of room, of which there is little. The books may
  // lag.
  void insist(request);
  // Tells what `decide()`, a result<What>, said on the writer's thread.
  template <typename What, typename Decide>
  void ask(told<What> tell, Decide decide, books are = books::needed) {
    auto work = [this, tell = std::move(tell), decide = std::move(decide)](auto no) mutable {
      if (no) {
        tell(std::unexpected{refusal{*no}});
      } else {
        answer(std::move(tell), result<What>{decide()});
      }
    };
    enqueue(std::move(work), are);
  }
  // Tells what was found while writing: `decide()` says a result<writing<What>>.
  template <typename What>
  using writing = std::move_only_function<What()>;
  template <typename What, typename Decide>
  void ask_to_write(told<What> tell, Decide decide) {
    enqueue([this, tell = std::move(tell), decide = std::move(decide)](auto no) mutable {
      auto todo = no ? result<writing<What>>{std::unexpected{refusal{*no}}} : decide();
      if (!todo) {
        tell(std::unexpected{std::move(todo).error()});
        return;
      }
      auto const what = std::make_shared<What>();
      write([what, todo = std::move(*todo)]() mutable { *what = todo(); });
      when_durable([tell = std::move(tell), what](auto failed) mutable {
        tell(failed ? result<What>{std::unexpected{refusal{*failed}}} : result<What>{*what});
      });
    });
  }
  void ring();  // looks at the clock again

  // The rest on the writer's thread only, while it does a request or a chore.

  instant now() const { return now_; }
  agency::dispatcher& state() { return given_.state; }
  sql::connection& db() { return given_.db; }
  std::span<agency::record const> open_records() const { return open_; }  // decided in this turn
  // The books have all earlier turns when it returns, and this one at its end. Not within a step.
  void need_books();

  // Decides and applies; durable at the end of the turn.
  result<agency::reply> carry_out(agency::command const&);
  // Done in one transaction before the journal is written. May run again when the disk was full.
  using step = std::move_only_function<void()>;
  void write(step);
  // Done with the books, after the journal: for what must not be known before.
  void write_after(step);
  // When all of this turn is durable, or never will be.
  void when_durable(request);
  // The same for who must not wait for the books, and does not ask them.
  void when_journaled(request);
  template <typename What>
  void answer(told<What> tell, result<What> what) {
    when_durable([tell = std::move(tell), what = std::move(what)](auto no) mutable {
      tell(no ? result<What>{std::unexpected{refusal{*no}}} : std::move(what));
    });
  }

  // Any thread.
  struct figures {
    agency::dispatcher::figures tasks;
    std::uint64_t durable_seq = 0;
    std::uint64_t records = 0;
    std::uint64_t batches = 0;
    std::uint64_t flush_microseconds = 0;
    std::uint64_t queue_depth = 0;
    std::uint64_t shed = 0;
    bool is_full = false;
  };
  figures count() const;
  // After an error that leaves a store in doubt. Everything is refused until the next start.
  bool has_failed() const { return has_failed_; }

 private:
  void run();
  void resume_after_pause();
  bool rest(std::unique_lock<std::mutex>&);
  std::vector<request> take_requests();
  milliseconds nap() const;
  void turn(std::vector<request>&);
  void pass_time();
  void touch(agency::event const&);
  void flush();
  void tell(std::vector<request>& all, bool is_kept);
  bool make(std::function<void()> const& write);
  bool wait_for_room(refusal_id why);
  void write_papers();
  void write_journal();
  void enter_backlog();
  void remember(std::vector<std::byte> payload);
  void take_snapshot_when_due();
  void take_snapshot();
  void keep_house(std::chrono::steady_clock::time_point now, bool wrote);
  void fail(std::string const& why);
  refusal_id refusal_when_dead() const;
  void end();

  parts given_;
  limits limits_;
  std::vector<chore*> chores_;
  std::function<void(std::string const&)> on_fatal_;
  std::function<void(std::set<agency::terminal_id> const&)> on_touched_;

  mutable std::mutex mutex_;
  std::condition_variable bell_;
  std::deque<request> queued_;
  std::vector<request> insisted_;
  bool has_rung_ = false;
  bool is_stopping_ = false;
  figures figures_;

  std::atomic<bool> has_failed_ = false;
  std::atomic<bool> is_full_ = false;  // the disk, or a table is locked
  refusal_id full_refusal_ = refusal_code::storage_full;  // under the mutex

  // The writer's thread's own:
  instant now_;
  bool is_dead_ = false;
  bool was_full_ = false;  // the disk, since terminals were last heard
  bool is_house_kept_ = false;
  std::chrono::steady_clock::time_point last_wrote_;
  std::optional<std::chrono::steady_clock::time_point> looked_at_ = {};  // the clock, for a turn
  std::vector<agency::record> open_;
  std::size_t events_open_ = 0;
  std::set<agency::terminal_id> touched_;
  std::vector<step> papers_;
  std::vector<step> afterwards_;
  std::vector<request> first_answers_;
  std::vector<request> answers_;
  bool are_books_needed_ = false;  // at the end of this turn
  backlog backlog_;
  checkpoints checkpoints_;
  journal::position end_;
  instant last_snapshot_;
  std::uint64_t bytes_since_ = 0;
  std::optional<journal_tail> tail_ = journal_tail{};  // none: it became too long to be kept

  std::thread thread_;
};

}  // namespace chepiao::bureau
