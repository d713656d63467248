#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <vector>

namespace chepiao::sql {

// A SQLite file that can be read and written at once, while it is still being copied from
// elsewhere. The connections of this process fetch a chunk before they first touch it; no other
// process may open the file meanwhile.
//
// Which chunks have arrived is known only in memory. A marker beside the file says that it is
// incomplete, and discard_unfinished() then removes it.
class lazy_file {
 public:
  struct source {
    std::uint64_t bytes = 0;
    std::size_t chunk_bytes = 0;
    std::function<std::vector<std::byte>(std::size_t index)> read_chunk;  // any thread
  };

  // Creates the file with its first chunk. Throws std::system_error and what the source throws.
  lazy_file(std::filesystem::path const&, source);
  // Only after the file's connections have closed, because it ends their locks.
  ~lazy_file();
  lazy_file(lazy_file const&) = delete;
  lazy_file& operator=(lazy_file const&) = delete;

  // Fetches one more chunk. False once the file is complete and durable. One thread at a time.
  // Throws as the constructor, and may be called again.
  bool load_next();

  // Removes the file if an earlier process left it incomplete.
  static void discard_unfinished(std::filesystem::path const&);
  // The VFS that connections to this file need; null for an ordinary file.
  static char const* vfs_for(std::filesystem::path const&);

  struct state;

 private:
  std::shared_ptr<state> state_;
  std::size_t next_ = 0;
};

}  // namespace chepiao::sql
