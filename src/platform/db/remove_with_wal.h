#pragma once

#include <filesystem>

namespace chepiao {

// Removes an SQLite database that nobody has open. The WAL goes first, because one without its file
// would be applied to the next.
inline void remove_with_wal(std::filesystem::path const& file) {
  for (auto const* const suffix : {"-wal", "-shm", ""}) {
    std::filesystem::remove(file.string() + suffix);
  }
}

}  // namespace chepiao
