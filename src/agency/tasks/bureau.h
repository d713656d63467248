#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "agency/dispatch/dispatcher.h"
#include "agency/tasks/callback_desk.h"
#include "agency/tasks/caretakers.h"
#include "agency/tasks/fare_records.h"
#include "agency/tasks/money_desk.h"
#include "agency/tasks/news.h"
#include "agency/tasks/notice_desk.h"
#include "agency/tasks/schedule_desk.h"
#include "agency/tasks/statistics.h"
#include "agency/tasks/task_desk.h"
#include "agency/tasks/terminal_desk.h"
#include "agency/tasks/told.h"
#include "platform/base/clock.h"
#include "platform/base/instant.h"

// Runs the agencies' dispatcher on a journal of its own. One thread decides a batch of requests,
// makes it durable and only then answers; the books follow before anybody reads them. How a task
// lives: docs/agencies/overview.md.

namespace chepiao {
class cipher;
class io;
namespace journal {
class log;
}
namespace outbound {
class caller;
}
}  // namespace chepiao

namespace chepiao::bureau {

class announcement_store;
class disruption_store;
class notice_preferences;
class pnr_claims;
class terminal_log;
class top_up_records;

struct bureau_options {
  agency::dispatch_rules rules{};
  std::size_t queue_max = 8192;  // requests waiting; beyond: overloaded
  std::size_t batch_max = 512;   // requests between two flushes
  milliseconds books_lag{100};   // of callbacks and live news in a rush; readers never see it
  seconds snapshot_every{600};
  std::uint64_t snapshot_every_bytes = std::uint64_t{64} << 20;  // of the journal
  seconds utc_offset{8 * 3600};       // of the day that accounts are closed by
  seconds papers_kept{180 * 86'400};  // parameters, results and callbacks, after a task's end
  std::size_t readers = 4;
  bool rebuilds_books = false;  // makes all that follows from the journal anew
};

// Figures for /metrics.
struct bureau_figures {
  agency::dispatcher::figures tasks;
  std::uint64_t durable_seq = 0;
  std::uint64_t records = 0;
  std::uint64_t batches = 0;
  std::uint64_t flush_microseconds_total = 0;
  std::uint64_t queue_depth = 0;
  std::uint64_t shed = 0;  // refused as overloaded
  std::uint64_t polls_waiting = 0;
  std::uint64_t snapshots_failed = 0;
  bool storage_full = false;
};

struct bureau_report {
  std::uint64_t snapshot_seq = 0;    // 0: none was used
  std::uint64_t rows_folded = 0;     // of the journal, after the snapshot
  std::uint64_t rows_entered = 0;    // in the books
  std::uint64_t papers_removed = 0;  // of tasks that were never accepted
  std::vector<std::string> notes;    // snapshots passed over, and why
};

class task_bureau {
 public:
  struct parts {
    journal::log& log;             // of a book of its own
    std::filesystem::path folder;  // for bureau.db and snapshots; it is there
    clock& time;
    io& files;
    cipher const& seal;
    digest256 secret;          // without it nobody tells from the journal what a task was about
    outbound::caller& caller;  // may answer after the bureau is gone
    callback_signer& signer;
    schedule_clerk& clerk;
    time_zones const& zones;
    news_listener* listener = nullptr;
    caretakers const* staff = nullptr;
  };

  // Recovers (newest good snapshot, then the journal's tail), brings the books up to date and
  // begins an epoch. What it is given outlives it. Throws journal::corrupt_journal (also when the
  // books have seen more than the journal holds), journal::storage_full, journal::append_failed,
  // unusable_database, sql::error, std::system_error, and std::runtime_error when the clock is
  // many weeks behind the journal's end.
  explicit task_bureau(parts, bureau_options = {});
  ~task_bureau();  // stop()

  // Before start(). Called once, on the writer's thread, when the journal or the books can no
  // longer be trusted. The default prints the reason and ends the process with exit code 70. Should
  // the handler return, everything is refused as `stopping`.
  void on_fatal(std::function<void(std::string const&)>);
  void start();
  // Refuses new work, finishes what is queued, answers everybody. Not from a callback.
  void stop();

  task_desk& tasks();
  terminal_desk& terminals();
  money_desk& money();
  top_up_records& top_ups();
  fare_records& fares();
  pnr_claims& pnrs();
  callback_desk& callbacks();
  notice_desk& notices();
  notice_preferences& preferences();
  announcement_store& announcements();
  disruption_store& disruptions();
  terminal_log const& terminal_events() const;
  schedule_desk& schedules();
  statistics_desk const& statistics() const;

  // Any thread.
  bureau_figures figures() const;
  bureau_report const& recovered() const;
  // Has tasks dispatched by other rules from now on; leases that were given keep their length.
  void set_rules(agency::dispatch_rules const&, told<void>);
  // Looks at the clock again: for clocks that are moved by hand.
  void clock_moved();

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao::bureau
