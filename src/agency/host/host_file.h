#pragma once

#include <filesystem>
#include <mutex>

#include "platform/db/sql.h"
#include "platform/db/store_definition.h"

namespace chepiao::host {

store_definition bookings_store();

// DIR/host.db. Whoever reads or writes holds the mutex.
struct host_file {
  // Throws unusable_database, sql::error.
  explicit host_file(std::filesystem::path const& data_folder);
  void backup_to(std::filesystem::path const& folder);

  std::mutex mutex;
  sql::connection db;
};

}  // namespace chepiao::host
