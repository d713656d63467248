#pragma once

#include <cstdint>
#include <filesystem>
#include <span>
#include <vector>

#include "server/offsite/object_names.h"
#include "server/storage/storage_error.h"

namespace chepiao::app::offsite {

// A data folder's right to write to a repository. It is in no backup, so a restored or copied
// server cannot push aside the original's copy, or prune it, unless its owner says so.
struct writer_claim {
  std::uint64_t installation = 0;
  std::vector<std::uint64_t> writers;  // its last ones, newest first; none if it has no claim
  std::uint64_t replaces = 0;          // the last run of other writers that it may follow
  bool is_lost = false;                // another server was seen to take over

  bool is_held() const { return !is_lost && !writers.empty(); }
  [[noreturn]] void refuse() const;  // with claim_lost
  bool is_overtaken_in(std::span<base_name const>) const;
  // Throws storage_error.
  void require_installation(std::span<base_name const>) const;
};

// The error of a server whose copy may hold newer sales than it has. It must not sell.
class claim_lost : public storage_error {
 public:
  using storage_error::storage_error;
};

writer_claim read_claim(std::filesystem::path const& data_folder);

// Makes this folder the writer after these bases. Throws storage_error for another installation's.
void claim_repository(std::filesystem::path const& data_folder, std::span<base_name const>);

// Records the loss for later starts, unless the folder has made a newer claim.
void record_loss(std::filesystem::path const& data_folder, writer_claim);

}  // namespace chepiao::app::offsite
