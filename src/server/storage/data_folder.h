#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <stdexcept>

namespace chepiao::app {

// Somebody else works in the folder.
class folder_in_use : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// A file that lies in a folder for as long as a backup is being restored into it.
inline constexpr auto kUnfinishedRestore = "restore.unfinished";
// Throws std::runtime_error if it is there.
void require_finished_restore(std::filesystem::path const& folder);

// Creates the folder, for its owner only, and its parents. Throws std::system_error.
void create_private_folder(std::filesystem::path const&);

// Takes the access of other users from a data folder and its stores, which earlier releases left
// readable. Logs what it cannot change.
void make_stores_private(std::filesystem::path const& folder);

// How long a starting server waits for the lock. A killed one keeps it until the kernel has freed
// its memory.
inline constexpr auto kRestartLockTimeout = std::chrono::seconds{5};

enum class when_missing : std::uint8_t { create, fail };

// A data folder, held by this process alone for as long as the object lives (an advisory lock on
// DIR/lock). Throws folder_in_use, std::system_error, and std::runtime_error when it is missing and
// must not be, or when a restore did not end there.
class data_folder {
 public:
  explicit data_folder(std::filesystem::path,
                       when_missing = when_missing::fail,
                       std::chrono::milliseconds lock_timeout = {});
  ~data_folder();
  data_folder(data_folder const&) = delete;
  data_folder& operator=(data_folder const&) = delete;

  std::filesystem::path const& path() const { return path_; }
  std::filesystem::path journal() const { return path_ / "journal.db"; }
  std::filesystem::path snapshots() const { return path_ / "snapshots"; }

 private:
  std::filesystem::path path_;
  int lock_ = -1;
};

}  // namespace chepiao::app
