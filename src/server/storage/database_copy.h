#pragma once

#include <cstdint>
#include <filesystem>

#include "platform/db/mount.h"

// Copying of all primary data between a data folder and PostgreSQL. Every table is compared with
// its source, and every journal's chain is checked. Functions throw storage_error, sql::error,
// journal::corrupt_journal and std::system_error, and may leave a partial copy.

namespace chepiao::app {

struct copy_report {
  std::uint64_t journal_rows = 0;
  std::uint64_t agency_journal_rows = 0;
  std::uint64_t tables = 0;
  std::uint64_t rows = 0;
  std::uint64_t files = 0;
};

// Makes an ordinary data folder from one snapshot of the database, while nodes may write to it. The
// folder must hold no store.
copy_report copy_database_to_folder(postgres::database const&,
                                    std::filesystem::path const& key_file,
                                    std::filesystem::path const& folder);

// The same into a new or empty folder, which appears only once the copy is complete.
void back_up_database(postgres::database const&,
                      std::filesystem::path const& key_file,
                      std::filesystem::path const& target);

// Brings a locked data folder to this release's formats, as a server's start would. Creates the
// stores and the key that it does not have yet.
void upgrade_folder(std::filesystem::path const& folder);

// Replaces the stores and files of an installation that is loading with those of an upgraded
// folder.
copy_report copy_folder_to_database(std::filesystem::path const& folder, postgres::database const&);

// The store that `file` names in a data folder. With an epoch it can be written.
postgres::mounted_store store_in_database(postgres::mount_options const&, std::string_view file);

}  // namespace chepiao::app
