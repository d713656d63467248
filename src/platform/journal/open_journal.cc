#include "platform/journal/open_journal.h"

#include <utility>

#include "platform/db/mount.h"
#include "platform/journal/postgres_log.h"
#include "platform/journal/sqlite_log.h"

namespace chepiao::journal {

std::unique_ptr<log> open_journal(std::filesystem::path const& folder) {
  if (auto const store = postgres::find_store(folder / "journal.db")) {
    return std::make_unique<postgres_log>(*store);
  }
  return std::make_unique<sqlite_log>(folder);
}

}  // namespace chepiao::journal
