#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>

#include "platform/journal/journal.h"
#include "platform/journal/snapshot_folder.h"
#include "platform/runtime/bell_thread.h"

namespace chepiao::agency {
class dispatcher;
}

namespace chepiao::bureau {

// The snapshot writer of a node that does not lead. It follows the agency journal and keeps a
// recent snapshot in the node's folder, so that a takeover replays only the journal's tail.
class standby_snapshots {
 public:
  using open_function = std::function<std::unique_ptr<journal::log>()>;

  // `folder` is the agency folder. `open` returns a journal that shows only durable rows; it is
  // called again after a failure.
  standby_snapshots(io& files, std::filesystem::path const& folder, open_function open);
  ~standby_snapshots();  // waits for a snapshot that is being written

  // Calls advance() on a thread of its own, and logs its failures.
  void start();
  // Applies some more of the journal, and writes a snapshot if one is due. Returns whether much
  // more may be waiting. Throws what the journal and the folder throw.
  bool advance();

 private:
  void load();
  milliseconds work();

  io& files_;
  std::filesystem::path const path_;
  snapshot_folder folder_;
  open_function const open_;
  std::unique_ptr<journal::log> log_;
  std::unique_ptr<agency::dispatcher> state_;
  journal::position at_{};
  std::uint64_t tail_bytes_ = 0;  // of the journal since the newest snapshot
  std::uint64_t snapshot_bytes_ = 0;
  bool is_failing_ = false;
  bell_thread thread_{"bureau-standby"};
};

}  // namespace chepiao::bureau
