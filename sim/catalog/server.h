#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>

#include "platform/journal/memory_log.h"
#include "platform/journal/snapshot_folder.h"
#include "sales/pipeline/recovery.h"
#include "sales/pipeline/writer.h"
#include "sim/catalog/plan.h"
#include "sim/memory_files.h"

namespace chepiao::sim::catalog {

// What outlives a crash.
struct data_folder {
  std::shared_ptr<journal::memory_disk> rows = std::make_shared<journal::memory_disk>();
  memory_files snapshots;
};

struct server_options {
  std::size_t batch_records_max = 64;
  bool is_first_release = false;  // writes no routes, as release 0.1.0
  // The catalog to recover with, which need not be the journal's.
  shared_catalog stored;
  std::function<shared_catalog(catalog_version, digest256 const&)> load_version;
  // Sees every record once it is decided, before it is durable.
  std::function<void(record const&)> observe;
};

// One life of the process: the real recovery, engine and writer, called in the pipeline's order.
// It dies by throwing `crashed`.
class server {
 public:
  server(data_folder&, server_options, instant clock);

  void advance_to(instant clock) { writer_->advance_to(clock); }
  void run_timers();
  // Does what comes before any request: makes room in the batch, and serves the waitlist.
  void prepare();
  void decide(request&&);
  // Runs timers until the batch is full.
  void follow();
  // Appends the open batch and sends its answers.
  void flush();
  void want_snapshot() { wants_snapshot_ = true; }
  // It dies at the append after this many, with or without that row written.
  void crash_after(std::size_t appends, bool keeps_row);
  void spare() { appends_left_.reset(); }

  instant now() const { return writer_->now(); }
  engine const& state() const { return *recovered_.state; }
  availability const& seats() const { return *recovered_.seats; }
  recovery_report const& recovered() const { return recovered_.report; }
  journal::log& log() { return log_; }

 private:
  void report_records();

  server_options options_;
  snapshot_folder folder_;
  journal::memory_log log_;
  recovered_state recovered_;
  std::optional<writer> writer_;
  std::size_t reported_ = 0;  // records of the open batch
  bool wants_snapshot_ = false;
  std::optional<std::size_t> appends_left_;
  bool keeps_last_row_ = false;
};

}  // namespace chepiao::sim::catalog
