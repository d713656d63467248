#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/io.h"
#include "platform/base/service_day.h"
#include "server/storage/backup_folder.h"
#include "server/storage/backup_generations.h"

namespace chepiao::app {

// In a folder of backups: the id of its installation. Empty, it lets the next backup claim it.
inline constexpr auto kBackupOwnerFile = ".chepiao-owner";
// In a data folder: the folders of backups that it has claimed.
inline constexpr auto kClaimedBackupFolders = "backup-folders";

enum class repository_state : std::uint8_t {
  ready,
  missing,  // it was claimed, and is not that disk now
  foreign,  // another installation's
};

// A folder of backups that belongs to one installation and keeps generations. The folder names its
// owner and the owner remembers the folder, so an empty mount point does not pass for a new folder.
// Methods block, and throw std::system_error. Only one thread may claim and rotate.
class backup_repository {
 public:
  struct installation {
    std::string id;  // the same after a restore or a migration, and on all nodes
    std::filesystem::path data_folder;
    io& data_files;
    backup_folder::owner_test is_own;
  };
  struct policy {
    generation_counts kept;
    std::function<service_day(instant)> day_of;  // as in backup_generations.h
  };
  struct entry {
    std::string name;
    backup_verdict verdict;
  };

  backup_repository(std::filesystem::path const& folder, installation, policy);

  backup_folder const& folder() const { return folder_; }
  repository_state state() const;
  bool is_on_data_disk() const;
  // Whether a backup would be left after the loss of the data's disk.
  bool protects_data() const;
  std::vector<entry> list(instant now) const;  // its own backups, newest first

  // Before each backup: creates and marks the folder. Throws storage_error unless it is ready.
  void claim() const;
  // Makes the folder ready, whatever it is now. The backups of others stay in it.
  void accept() const;
  // Deletes what no generation keeps. `verified`, the one just made, stays in any case.
  void rotate(instant now, std::filesystem::path const& verified) const;

 private:
  std::optional<std::string> marked_owner() const;
  std::vector<std::string> claimed_folders() const;
  std::string claim_line(bool on_data_disk) const;
  void remember_claim() const;

  backup_folder folder_;
  installation owner_;
  policy policy_;
};

}  // namespace chepiao::app
