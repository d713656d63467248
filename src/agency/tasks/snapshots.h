#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <mutex>
#include <optional>
#include <variant>
#include <vector>

#include "agency/dispatch/dispatcher.h"
#include "platform/base/io.h"
#include "platform/journal/journal.h"
#include "platform/journal/snapshot_folder.h"
#include "platform/runtime/bell_thread.h"

namespace chepiao::bureau {

struct saved_state {
  journal::position at;  // the row after which this was the state
  std::vector<std::byte> state{};
};

// What the journal got since the last snapshot.
struct journal_tail {
  journal::position end{};
  std::vector<std::vector<std::byte>> rows{};  // their payloads
};

// Writes the dispatcher's snapshots on a thread of its own, since answers must not wait for that.
// The newest two are kept.
class snapshots {
 public:
  snapshots(io& files, std::filesystem::path const& folder, agency::dispatch_rules);
  ~snapshots();

  snapshot_folder const& folder() const { return folder_; }

  // None of these while it is busy.
  bool is_busy() const { return is_busy_; }
  void write_later(saved_state);
  // To save a million tasks takes a second, in which nobody would be answered. So the next snapshot
  // is made of the last one and of what came since, beside the state at work; that needs as much
  // memory once more for as long.
  void write_later(journal_tail);
  bool can_go_on() const { return last_.has_value(); }  // there is a last one
  // The state at work is that of this one. 0: nothing has happened yet.
  void go_on_from(std::uint64_t seq) { last_ = seq; }

  std::uint64_t failed() const { return failed_; }
  void stop();  // after the last one is written

 private:
  using order = std::variant<saved_state, journal_tail>;

  void take(order);
  milliseconds work();
  saved_state made_of(order) const;

  snapshot_folder folder_;
  agency::dispatch_rules rules_;
  std::optional<std::uint64_t> last_;
  std::mutex mutex_;
  std::optional<order> waiting_;
  std::atomic<bool> is_busy_ = false;
  std::atomic<std::uint64_t> failed_ = 0;
  bell_thread thread_{"bureau-snap"};
};

}  // namespace chepiao::bureau
