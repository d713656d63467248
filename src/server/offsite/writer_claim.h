#pragma once

#include <cstdint>
#include <filesystem>
#include <span>

#include "server/offsite/object_names.h"

namespace chepiao::app::offsite {

// A data folder's right to write to a repository. It is in no backup, so a restored or copied
// server cannot push aside the original's copy, or prune it, unless its owner says so.
struct writer_claim {
  std::uint64_t installation = 0;
  std::uint64_t writer = 0;    // 0: none was made
  std::uint64_t replaces = 0;  // the last run of other writers that it may follow

  // Both throw storage_error.
  void require_installation(std::span<base_name const>) const;
  void require_right(std::span<base_name const>) const;
};

writer_claim read_claim(std::filesystem::path const& data_folder);

// Makes this folder the writer after these bases. Throws storage_error for another installation's.
void claim_repository(std::filesystem::path const& data_folder, std::span<base_name const>);

}  // namespace chepiao::app::offsite
