#pragma once

#include <array>
#include <filesystem>
#include <string>
#include <string_view>

// Where the archives of a data folder are. Each journal has one in its own folder, which is a link
// if `--archive` names another place.

namespace chepiao::app {

struct journal_location {
  std::string_view store;        // its name in the list of stores
  std::string_view folder;       // relative to the data folder
  std::string_view shared_name;  // of its archive in the folder that `--archive` names
};

inline constexpr auto kSalesJournal = journal_location{"journal.db", "", "sales"};
inline constexpr auto kAgencyJournal = journal_location{"agency/journal.db", "agency", "agency"};
inline constexpr auto kJournalLocations = std::array{kSalesJournal, kAgencyJournal};

// The functions below take a locked data folder, and throw storage_error and std::system_error.

// Links a single server's archives to `shared`, and brings there what they hold. It first checks
// that `shared` holds nothing of another journal or owner. Does nothing if `shared` is empty,
// or in a rehearsal.
void relocate_archives(std::filesystem::path const& data_folder,
                       std::filesystem::path const& shared);
// Only links them, for a cluster's node.
void link_archives(std::filesystem::path const& data_folder, std::filesystem::path const& shared);

// Records the data folder, or a node's cluster, as the only writer of the folder that its archives
// link to. That is refused while it has another, such as the original of a copied data folder.
void claim_linked_archive(std::filesystem::path const& data_folder);

// A random name that the folder gets at the first call, by which nodes tell that they share it.
// Throws std::system_error.
std::string shared_archive_id(std::filesystem::path const& shared);

}  // namespace chepiao::app
