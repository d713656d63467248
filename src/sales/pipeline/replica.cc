#include "sales/pipeline/replica.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include "platform/base/check.h"
#include "platform/runtime/worker_pool.h"
#include "sales/pipeline/recovery.h"
#include "sales/pipeline/snapshot_thread.h"

namespace chepiao {
namespace {

// Far less than a leader's interval, because a takeover replays what follows the snapshot.
constexpr auto kReplicaSnapshotBytes = std::uint64_t{1} << 20U;
// A large state is written less often, to bound the writes for each byte of journal.
constexpr auto kStateBytesPerJournalByte = std::uint64_t{8};

}  // namespace

struct replica::impl {
  impl(catalog_snapshot const& first, journal::log& log, clock const& now, snapshot_folder folder)
      : time{now},
        loaded{load_snapshot(rules_of(first), log, folder)},
        at{log.find(loaded.report.snapshot_seq).value_or(journal::position{})},
        last_snapshot{now.now()},
        snapshots{std::move(folder), pipeline_options{}.snapshots_kept} {}

  clock const& time;
  std::mutex mutex;  // for changes to the engine and `at`, and for other threads' reads of them
  recovered_state loaded;
  journal::position at;

  std::uint64_t bytes_since_snapshot = 0;
  instant last_snapshot;
  bool takes_snapshots = true;
  snapshot_thread snapshots;
  api::worker_pool readers{{.threads = 1, .queue_max = 1024, .name = "seat-maps"}};
};

replica::replica(
    shared_catalog catalog, journal::log& log, clock const& time, io& files, std::string folder)
    : impl_{
          std::make_unique<impl>(*catalog, log, time, snapshot_folder{files, std::move(folder)})} {
  use_catalog(std::move(catalog));
}

replica::~replica() = default;

journal::position const& replica::position() const {
  return impl_->at;
}

std::vector<std::string> const& replica::notes() const {
  return impl_->loaded.report.notes;
}

void replica::apply(journal::row const& row, std::vector<record> const& records) {
  auto const lock = std::scoped_lock{impl_->mutex};
  CHECK(row.seq == impl_->at.seq + 1);
  impl_->loaded.state->apply_all(records);
  impl_->at = journal::position_of(row);
  impl_->bytes_since_snapshot += records.empty() ? 0 : row.payload.size();
}

catalog_version replica::version_in_force() const {
  return impl_->loaded.state->version_in_force();
}

digest256 replica::digest_in_force() const {
  return impl_->loaded.state->digest_in_force();
}

bool replica::is_changing_catalog() const {
  return impl_->loaded.state->is_following();
}

void replica::use_catalog(shared_catalog catalog) {
  auto const lock = std::scoped_lock{impl_->mutex};
  impl_->loaded.state->use_catalog(std::move(catalog));
}

void replica::snapshot_if_due() {
  auto& self = *impl_;
  auto const now = self.time.now();
  auto const is_due = self.bytes_since_snapshot >=
                          std::max(kReplicaSnapshotBytes,
                                   self.snapshots.state_bytes() / kStateBytesPerJournalByte) ||
                      (now >= self.last_snapshot + pipeline_options{}.snapshot_every &&
                       self.snapshots.is_worth_writing(self.bytes_since_snapshot));
  if (!is_due || !self.takes_snapshots || self.snapshots.busy()) {
    return;
  }
  auto lock = std::unique_lock{self.mutex};
  auto state = self.loaded.state->image();
  lock.unlock();
  self.bytes_since_snapshot = 0;
  self.last_snapshot = now;
  self.snapshots.reserve();
  self.snapshots.write_later(std::move(state), self.at);
}

void replica::stop_snapshots() {
  impl_->takes_snapshots = false;
  impl_->snapshots.stop();
}

void replica::stop_reads() {
  impl_->readers.drain();
}

availability const& replica::seats() const {
  return *impl_->loaded.seats;
}

void replica::seat_map(departure_id departure,
                       place_class_id place_class,
                       stop_index from,
                       stop_index to,
                       pipeline::on_seats done,
                       std::optional<station_pair> stations) {
  auto const callback = std::make_shared<pipeline::on_seats>(std::move(done));
  auto const is_queued = impl_->readers.run(urgency::browse, [=, &self = *impl_] {
    auto lock = std::unique_lock{self.mutex};
    auto map = self.loaded.state->seat_map(departure, place_class, from, to,
                                           std::max(self.time.now(), self.at.at), stations);
    lock.unlock();
    (*callback)(std::move(map));
  });
  if (!is_queued) {
    (*callback)(refuse(refusal_code::overloaded));
  }
}

}  // namespace chepiao
