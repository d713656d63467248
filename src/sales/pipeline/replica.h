#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "platform/journal/journal.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao {

// A read-only copy of the engine, which applies the durable rows of a journal that another process
// writes. It takes snapshots for its next start, and hands its state to a pipeline at a takeover.
// One thread applies rows and changes the catalog; seats() and seat_map() are for any thread.
class replica {
 public:
  // Loads the newest snapshot. The log is used only here. Throws as journal::load_newest_snapshot.
  replica(shared_catalog, journal::log&, clock const&, io&, std::string snapshot_folder);
  ~replica();
  replica(replica const&) = delete;
  replica& operator=(replica const&) = delete;

  // The last row applied, or the snapshot's.
  journal::position const& position() const;
  // Snapshots that were skipped, and why.
  std::vector<std::string> const& notes() const;

  // Applies the row after position(). `records` are its decoded payload.
  void apply(journal::row const&, std::vector<record> const& records);

  // The catalog version that the rows have put in force; 0 before the first activation.
  catalog_version version_in_force() const;
  digest256 digest_in_force() const;
  // Open departures are still being adjusted to that version.
  bool is_changing_catalog() const;
  void use_catalog(shared_catalog);

  // Starts writing a snapshot in the background if one is due.
  void snapshot_if_due();
  // Any thread.
  std::uint64_t snapshots_written() const;
  std::uint64_t snapshots_failed() const;

  // Gives the state away, for pipeline::parts. Afterwards seats() shows the pipeline's counts, seat
  // maps are refused as `overloaded`, and only the methods for any thread may be called.
  std::shared_ptr<recovered_state> hand_over();

  availability const& seats() const;
  // As pipeline::seat_map. The callback runs on a thread of this class, or on the caller's if the
  // request is refused as `overloaded`.
  void seat_map(departure_id,
                place_class_id,
                stop_index from,
                stop_index to,
                pipeline::on_seats,
                std::optional<station_pair>);
  // Answers the seat maps that are queued, and refuses later ones.
  void stop_reads();

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao
