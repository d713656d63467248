#pragma once

#include <filesystem>
#include <string_view>

#include "platform/base/file_descriptor.h"

// The folder TARGET.partial, in which a backup is written before it is renamed.

namespace chepiao::app {

inline constexpr auto kPartialSuffix = std::string_view{".partial"};

// Removes what an interrupted backup left there, and returns the path. An empty folder stays,
// because it may be claimed. Throws std::system_error.
std::filesystem::path clear_partial_backup(std::filesystem::path const& target);

// An advisory lock on that folder, which is created if needed. It keeps servers that share a folder
// of backups from using or removing each other's. Throws std::system_error.
class backup_claim {
 public:
  explicit backup_claim(std::filesystem::path const& target);

  bool is_held() const { return is_held_; }

 private:
  posix::descriptor folder_;
  bool is_held_;
};

}  // namespace chepiao::app
