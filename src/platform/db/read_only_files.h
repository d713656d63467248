#pragma once

#include <filesystem>
#include <vector>

namespace chepiao::sql {

// SQLite files that this process only reads, whichever mode a connection asks for. Nothing is
// created, locked or checkpointed beside them, so they may be on read-only media. No other process
// may write them meanwhile. Process-wide, and in force until it is destroyed.
class read_only_files {
 public:
  explicit read_only_files(std::vector<std::filesystem::path>);
  ~read_only_files();
  read_only_files(read_only_files const&) = delete;
  read_only_files& operator=(read_only_files const&) = delete;

  static bool contains(std::filesystem::path const&);

 private:
  std::vector<std::filesystem::path> files_;
};

}  // namespace chepiao::sql
