#include "server/storage/backup_history.h"

#include <algorithm>
#include <cstdint>
#include <exception>
#include <string>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "platform/db/sql.h"
#include "server/storage/database_stamp.h"

namespace chepiao::app {
namespace {

// An ordinary reader would lock the file, and create others beside it. Debian's SQLite takes URIs.
sql::connection open_immutable(std::filesystem::path const& file) {
  auto uri = std::string{"file://"};
  for (auto const c : absolute(file).string()) {
    auto const is_reserved = c == '%' || c == '?' || c == '#';
    uri += is_reserved ? fmt::format("%{:02X}", static_cast<unsigned char>(c)) : std::string{c};
  }
  return sql::connection{uri + "?immutable=1", sql::connection::mode::read_only, "unix"};
}

}  // namespace

bool is_earlier_state(std::filesystem::path const& folder, journal::archived_log& live) {
  try {
    // Rows in the WAL mean that a server has run on the backup itself.
    if (!has_bytes(folder / "journal.db") || has_bytes(folder / "journal.db-wal")) {
      return false;
    }
    auto db = open_immutable(folder / "journal.db");
    auto last =
        db.prepare("SELECT seq, hash FROM journal WHERE book = 1 ORDER BY seq DESC LIMIT 1");
    if (!last.step()) {
      return false;
    }
    auto const own = live.find(static_cast<std::uint64_t>(last.integer(0)));
    return own && std::ranges::equal(own->hash, last.blob(1));
  } catch (std::exception const& e) {
    spdlog::warn("cannot tell whose backup {} is: {}", folder.string(), e.what());
    return false;
  }
}

}  // namespace chepiao::app
