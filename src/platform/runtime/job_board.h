#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/clock.h"
#include "platform/base/instant.h"
#include "platform/base/io.h"
#include "platform/base/result.h"
#include "platform/runtime/job.h"

namespace chepiao {

// The jobs, when each is due, and what came of it; one at a time is run. What was due while nobody
// was there to do it is done once, late. Histories are kept in one file, written whole. Any thread.
class job_board {
 public:
  // When the operator's day begins, so many days after the one of this moment.
  using midnight = std::function<instant(instant now, int days_ahead)>;

  // A file that cannot be read counts as none: what it says can be done again. Throws
  // std::system_error. All arguments outlive the board.
  job_board(std::vector<job>, std::filesystem::path file, io&, clock&, midnight);

  std::vector<job_view> list() const;
  std::optional<job_view> view_of(std::string_view name);  // also of one that is not listed
  // Refusals: unknown_job; job_running when it runs, or was asked to.
  result<job_view> ask_for(std::string_view name);
  // These two block until the file is written.
  result<job_view> pause(std::string_view name);
  result<job_view> resume(std::string_view name);

  // Does what is due or was asked for, on this thread; false when there is nothing.
  bool run_next();
  // When something is due next; nothing when all are paused.
  std::optional<instant> next_due() const;

 private:
  struct entry {
    job what;
    job_history history;
    bool is_asked_for = false;
    bool is_running = false;
  };

  entry* find(std::string_view name);
  instant due_at(entry const&, instant now) const;
  bool runs_by_itself(entry const&) const;
  job_view view(entry const&) const;
  std::map<std::string, job_history> histories() const;
  result<job_view> set_paused(std::string_view name, bool is_paused);

  std::filesystem::path file_;
  io& files_;
  clock& time_;
  midnight midnight_;
  // In a cluster, writing the file is a commit, which can wait for as long as the database is away.
  // I/O threads take mutex_, so it is never held meanwhile.
  std::mutex file_mutex_;  // taken first
  mutable std::mutex mutex_;
  std::vector<entry> entries_;
};

}  // namespace chepiao
