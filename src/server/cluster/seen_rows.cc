#include "server/cluster/seen_rows.h"

#include <stdexcept>
#include <string>
#include <system_error>

#include <fmt/format.h>

#include "platform/base/failure.h"
#include "platform/db/open_database.h"
#include "platform/journal/snapshot_folder.h"
#include "platform/text/hex.h"
#include "platform/text/scan.h"
#include "server/storage/folder_role.h"

namespace chepiao::app {
namespace {

std::string seen_row_text(journal::position const& at) {
  return fmt::format("{} {}\n", at.seq, to_hex(at.hash));
}

// 0 if store.db is absent or damaged; it is then rebuilt.
std::uint64_t projected_seq(std::filesystem::path const& data_folder) {
  auto const file = data_folder / "store.db";
  try {
    return exists(file) ? std::stoull(open_reader(file).query_text("SELECT seq FROM applied")) : 0;
  } catch (std::exception const& e) {
    report_failure("reading the position of store.db", e);
    return 0;
  }
}

}  // namespace

bool has_row(journal::log& log, journal::position const& wanted) {
  auto const found = log.find(wanted.seq);
  return wanted.seq == 0 || (found && found->hash == wanted.hash);
}

void remember_seen_row(std::filesystem::path const& data_folder, journal::position const& at) {
  try {
    write_marker(data_folder, kSeenRowMarker, seen_row_text(at));
  } catch (std::system_error const& e) {
    report_failure("remembering a journal row that the database lacks", e);
  }
}

std::optional<std::uint64_t> find_lost_row(std::filesystem::path const& data_folder,
                                           journal::log& log) {
  if (auto const marker = read_marker(data_folder, kSeenRowMarker)) {
    auto rest = std::string_view{*marker};
    auto const seq = parse_integer<std::uint64_t>(take_field(rest, ' ')).value_or(0);
    if (auto const found = log.find(seq); !found || seen_row_text(*found) != *marker) {
      return seq;
    }
  }
  auto files = system_io{};
  auto seen = snapshot_folder{files, (data_folder / "snapshots").string()}.seqs();
  seen.push_back(projected_seq(data_folder));
  for (auto const seq : seen) {
    if (seq != 0 && !log.find(seq)) {
      return seq;
    }
  }
  return std::nullopt;
}

void require_seen_rows(std::filesystem::path const& data_folder, journal::log& log) {
  if (auto const seq = find_lost_row(data_folder, log)) {
    if (!read_marker(data_folder, kSeenRowMarker)
             .value_or("")
             .starts_with(fmt::format("{} ", *seq))) {
      remember_seen_row(data_folder, {.seq = *seq});
    }
    throw std::runtime_error{describe(database_behind(*seq))};
  }
}

cluster::node_problem database_behind(std::uint64_t missing_seq) {
  return {cluster::kDatabaseBehind, fmt::format("#{}", missing_seq)};
}

}  // namespace chepiao::app
