#pragma once

#include <filesystem>
#include <memory>
#include <vector>

#include "platform/db/lazy_file.h"
#include "platform/journal/archived_log.h"
#include "platform/runtime/bell_thread.h"

namespace chepiao::app {

// Gives a journal's folder the snapshot of the newest base, unless it has one as recent.
void load_base_snapshot(journal::archived_log&, std::filesystem::path const& folder);

// Gives a data folder the snapshots and read models that it lacks, from the newest bases of its
// archives. Read models can be used at once and are filled in the background, so that a start does
// not take longer as they grow. Thread: "load-base".
class base_loader {
 public:
  // The folder is locked, and nothing in it is open. This must outlive its read models'
  // connections. A base that cannot be read is logged and passed over.
  explicit base_loader(std::filesystem::path const& data_folder);

 private:
  void load_read_models(journal::archived_log&, std::filesystem::path const& folder);
  milliseconds load_next_chunk();

  std::vector<std::unique_ptr<sql::lazy_file>> files_;
  std::size_t complete_ = 0;
  bell_thread thread_{"load-base", {.sleep_max = seconds{10}}};
};

}  // namespace chepiao::app
