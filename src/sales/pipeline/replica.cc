#include "sales/pipeline/replica.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include "platform/base/check.h"
#include "platform/runtime/worker_pool.h"
#include "sales/pipeline/recovery.h"
#include "sales/pipeline/snapshot_thread.h"

namespace chepiao {

struct replica::impl {
  impl(catalog_snapshot const& first, journal::log& log, clock const& now, snapshot_folder folder)
      : time{now},
        loaded{load_snapshot(rules_of(first), log, folder)},
        last_snapshot{now.now()},
        snapshots{std::move(folder), pipeline_options{}.snapshots_kept} {}

  clock const& time;
  std::mutex mutex;  // for changes to the engine and its position, and for other threads' reads
  recovered_state loaded;
  std::shared_ptr<availability const> const seats = loaded.seats;

  instant last_snapshot;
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
  return impl_->loaded.at;
}

std::vector<std::string> const& replica::notes() const {
  return impl_->loaded.report.notes;
}

void replica::apply(journal::row const& row, std::vector<record> const& records) {
  auto const lock = std::scoped_lock{impl_->mutex};
  CHECK(row.seq == impl_->loaded.at.seq + 1);
  impl_->loaded.state->apply_all(records);
  impl_->loaded.at = journal::position_of(row);
  impl_->loaded.bytes_folded += records.empty() ? 0 : row.payload.size();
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
  auto const limits = pipeline_options{};
  auto const bytes = self.loaded.bytes_folded;
  auto const is_due =
      bytes >= limits.snapshot_every_bytes || now >= self.last_snapshot + limits.snapshot_every;
  if (!is_due || !self.snapshots.is_worth_writing(bytes) || self.snapshots.busy()) {
    return;
  }
  auto lock = std::unique_lock{self.mutex};
  auto state = self.loaded.state->image();
  lock.unlock();
  self.loaded.bytes_folded = 0;
  self.last_snapshot = now;
  self.snapshots.reserve();
  self.snapshots.write_later(std::move(state), self.loaded.at);
}

std::uint64_t replica::snapshots_written() const {
  return impl_->snapshots.written();
}

std::uint64_t replica::snapshots_failed() const {
  return impl_->snapshots.failed();
}

std::shared_ptr<recovered_state> replica::hand_over() {
  auto const lock = std::scoped_lock{impl_->mutex};
  return std::make_shared<recovered_state>(std::move(impl_->loaded));
}

void replica::stop_reads() {
  impl_->readers.drain();
}

availability const& replica::seats() const {
  return *impl_->seats;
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
    if (!self.loaded.state) {
      lock.unlock();
      return (*callback)(refuse(refusal_code::overloaded));
    }
    auto map = self.loaded.state->seat_map(departure, place_class, from, to,
                                           std::max(self.time.now(), self.loaded.at.at), stations);
    lock.unlock();
    (*callback)(std::move(map));
  });
  if (!is_queued) {
    (*callback)(refuse(refusal_code::overloaded));
  }
}

}  // namespace chepiao
