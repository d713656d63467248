#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>

#include "platform/db/mount.h"
#include "platform/journal/archived_log.h"
#include "server/storage/archive_location.h"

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

// A cluster's data outside its nodes.
struct cluster_data {
  postgres::database where;
  std::filesystem::path key_file;
  std::filesystem::path archive{};  // empty: it has none
};

struct download_options {
  std::filesystem::path earlier{};  // a backup to share archive files with
  // The folder links to the archive, and gets all rows of the journals' tables.
  bool is_for_verifying = false;
};

// Makes an ordinary data folder from one snapshot of the database, while nodes may write to it. The
// folder must hold no store.
copy_report copy_database_to_folder(cluster_data const&,
                                    std::filesystem::path const& folder,
                                    download_options const& = {});

// The same into a new or empty folder, which appears only once the copy is complete.
void back_up_database(cluster_data const&,
                      std::filesystem::path const& target,
                      std::filesystem::path const& earlier = {});

// Brings a locked data folder to this release's formats, as a server's start would. Creates the
// stores and the key that it does not have yet.
void upgrade_folder(std::filesystem::path const& folder);

// Replaces the stores and files of an installation that is loading with those of an upgraded
// folder. A cluster without an archive gets the archived rows in its tables.
copy_report copy_folder_to_database(std::filesystem::path const& folder, cluster_data const&);

// A journal of the cluster with all its rows, for reading.
std::unique_ptr<journal::archived_log> open_cluster_journal(cluster_data const&,
                                                            journal_location const&);

// The store that `file` names in a data folder. With an epoch it can be written.
postgres::mounted_store store_in_database(postgres::mount_options const&, std::string_view file);

}  // namespace chepiao::app
