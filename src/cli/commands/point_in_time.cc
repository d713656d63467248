#include "cli/commands/point_in_time.h"

#include <charconv>
#include <utility>

#include <fmt/format.h>

#include "planning/catalog_versions/catalog_start.h"
#include "planning/catalog_versions/version_store.h"
#include "platform/base/io.h"
#include "platform/journal/last_row_by.h"
#include "platform/journal/open_journal.h"
#include "sales/verify/audit.h"
#include "server/storage/archive_check.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_registry.h"

namespace chepiao::app {
namespace {

std::uint64_t row_number_in(std::string const& text) {
  auto number = std::uint64_t{0};
  auto const* const end = text.data() + text.size();
  return std::from_chars(text.data(), end, number).ptr == end ? number : 0;
}

// Otherwise the next start would activate the newest version again.
void rewind_catalog(std::filesystem::path const& folder) {
  auto const log = journal::open_journal(folder);
  auto start = newest_audit_state(*log);
  auto const report =
      audit_from(start, [&](auto& state) { return audit_after(*log, std::move(state)); });
  auto files = system_io{};
  auto store = version_store{files, folder};
  auto const recorded = catalog_version{report.catalog};
  auto const wanted = recorded == catalog_version{} ? upgraded_version(store) : recorded;
  if (wanted == catalog_version{} || wanted == store.current()) {
    return;
  }
  if (store.info(wanted)) {
    replace_catalogue(folder, [&] { store.revert_to(wanted); });
  } else {
    fmt::print(stderr,
               "chepiao: catalog version {} is no longer kept, so the first start activates "
               "version {} (该版本已不再保留，首次启动将启用最新版本)\n",
               report.catalog, std::to_underlying(store.current()));
  }
}

}  // namespace

std::uint64_t find_restore_point(std::filesystem::path const& backup, std::string const& until) {
  if (!exists(backup / "journal.db")) {
    throw std::runtime_error{"there is no journal in " + backup.string()};
  }
  auto const opened = journal::open_journal(backup);
  auto& log = *opened;
  auto const time = parse_rfc3339(until);
  auto const row = time ? journal::last_row_by(log, *time) : row_number_in(until);
  if (row == 0 || row > log.end().seq) {
    throw storage_error{
        "position_not_in_backup",
        fmt::format("--until takes a row from 1 to {}, or an RFC 3339 time from {} on",
                    log.end().seq, to_rfc3339_utc(log.find(1).value_or(log.end()).at)),
        "--until 应为备份中的日志行号或 RFC 3339 时间"};
  }
  return row;
}

void rewind_to_journal(std::filesystem::path const& folder) {
  // The row by which the manifest knows the journal may be gone. The next start records another.
  if (auto manifest = read_manifest(folder); manifest && manifest->stores.contains("journal.db")) {
    manifest->stores["journal.db"].clear();
    write_manifest(folder, *manifest);
  }
  rewind_catalog(folder);
}

}  // namespace chepiao::app
