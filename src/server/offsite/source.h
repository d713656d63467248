#pragma once

#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/db/page_capture.h"
#include "platform/db/store_definition.h"
#include "platform/journal/archived_log.h"
#include "server/offsite/position_file.h"

namespace chepiao::app::offsite {

// What tells that a file has changed.
struct file_version {
  std::uint64_t inode = 0;
  std::uint64_t bytes = 0;
  std::int64_t modified_ns = 0;

  friend bool operator==(file_version const&, file_version const&) = default;
};
// By path in the data folder.
using file_versions = std::map<std::string, file_version>;

// A moment of all databases and journals, as a backup would have it.
struct source_cut {
  std::map<std::string, sql::page_changes> databases;  // since the cut before
  std::map<std::string, std::uint64_t> journal_ends;
  bool is_consistent = true;
};

// The data folder of a running server, as the off-site copy reads it.
class source {
 public:
  // Before any database is opened.
  explicit source(std::filesystem::path data_folder);

  void start_capture();
  void stop_capture();
  // Throws std::runtime_error if changes were lost.
  source_cut cut();

  // All files but databases, journals, archives and the end of the audit log. Those of `before`
  // that no server could start without stay listed if they have vanished.
  file_versions plain_files(file_versions const& before) const;
  file_versions archive_files(std::string const& journal) const;
  // Copies a database to a new file. A later cut() has all that the copy has.
  void snapshot(std::string const& database, std::filesystem::path const& target);
  std::vector<std::string> databases() const;

  std::filesystem::path const folder;
  // By the name of their store; the sales journal is required.
  std::map<std::string, journal::archived_log*> journals;
  // A folder that has lost a store gets no new base. Its changes still come from the open files.
  std::function<bool()> has_lost_files = [] { return false; };
  // Whether its tickets have brought real money. Empty if the folder does not hold the sales.
  std::function<bool()> has_revenue;
  // For the next copier, if the last could not write it to its file.
  std::optional<copy_position> unrecorded_position;

 private:
  struct captured_database {
    captured_database(std::filesystem::path const& folder, store_definition const& of)
        : store{of}, capture{folder / of.name} {}

    store_definition const& store;
    sql::page_capture capture;
  };

  void take(source_cut&, bool is_before_journal);

  std::deque<captured_database> captured_;
};

}  // namespace chepiao::app::offsite
