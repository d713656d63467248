#include "platform/journal/open_journal.h"

#include <stdexcept>
#include <utility>

#include "platform/db/mount.h"
#include "platform/journal/postgres_log.h"
#include "platform/journal/sqlite_log.h"

namespace chepiao::journal {

std::unique_ptr<archived_log> open_journal(std::filesystem::path const& folder) {
  auto table = std::unique_ptr<table_log>{};
  if (auto const store = postgres::find_store(folder / "journal.db")) {
    table = std::make_unique<postgres_log>(*store);
  } else {
    table = std::make_unique<sqlite_log>(folder);
  }
  return std::make_unique<archived_log>(std::move(table), folder / kArchiveFolder);
}

std::unique_ptr<archived_log> open_checked_journal(std::filesystem::path const& folder) {
  if (!is_regular_file(folder / "journal.db")) {
    throw std::runtime_error{"there is no journal in " + folder.string()};
  }
  auto table = std::make_unique<sqlite_log>(folder);
  table->check_file();
  return std::make_unique<archived_log>(std::move(table), folder / kArchiveFolder);
}

}  // namespace chepiao::journal
