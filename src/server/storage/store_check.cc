#include "server/storage/store_check.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <optional>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <sqlite3.h>

#include "planning/catalog_versions/bundle_files.h"
#include "planning/catalog_versions/version_store.h"
#include "platform/base/bytes.h"
#include "platform/base/io.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/mount.h"
#include "platform/db/sql.h"
#include "platform/journal/mark_file.h"
#include "platform/journal/open_journal.h"
#include "platform/journal/sqlite_log.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"
#include "server/storage/database_stamp.h"
#include "server/storage/folder_role.h"
#include "server/storage/node_folder.h"
#include "server/storage/store_copy.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

constexpr auto kHashedFileBytesMax = std::uint64_t{1} << 32U;

std::optional<store_problem> problem_with(store_definition const& s,
                                          store_fault fault,
                                          std::string why = {}) {
  return store_problem{.file = std::string{s.name}, .fault = fault, .detail = std::move(why)};
}

std::optional<store_problem> absence_of(std::filesystem::path const& folder,
                                        store_definition const& s) {
  auto const file = s.kind == store_kind::catalogue ? folder / s.name / "current" : folder / s.name;
  if (has_bytes(file)) {
    return std::nullopt;
  }
  return problem_with(s, exists(file) ? store_fault::empty : store_fault::missing);
}

std::string hash_of_files(std::filesystem::path const& folder,
                          std::vector<std::string> const& names) {
  auto hash = sha256{};
  for (auto const& name : names) {
    if (auto const bytes = system_io{}.read(folder / name, kHashedFileBytesMax)) {
      hash.update(*bytes);
    }
  }
  return to_hex(hash.finish());
}

std::string hash_of_catalogue(std::filesystem::path const& root) {
  auto const current = system_io{}.read(root / "current", kHashedFileBytesMax).value();
  return hash_of_files(root / chars_of(current), bundle_file_names());
}

std::optional<store_problem> check_journal_store(std::filesystem::path const& file,
                                                 store_definition const& s,
                                                 std::string const& anchor) {
  try {
    auto const opened = journal::open_journal(file.parent_path());
    auto& log = *opened;
    if (log.end().seq == 0) {
      return problem_with(s, store_fault::empty);
    }
    if (anchor.empty()) {
      return std::nullopt;
    }
    auto const row = log.find(std::strtoull(anchor.c_str(), nullptr, 10));
    if (row && row_anchor(row->seq, row->hash) == anchor) {
      return std::nullopt;
    }
    log.read_after(0, [](journal::row const&) {});  // damage can hide a row, and is named better
    return problem_with(s, store_fault::foreign);
  } catch (journal::corrupt_journal const& e) {
    return problem_with(s, store_fault::damaged, e.what());
  }
}

// `fingerprint` is null for a database that the manifest does not list.
std::optional<store_problem> check_database_store(std::filesystem::path const& file,
                                                  store_definition const& s,
                                                  std::string const* fingerprint,
                                                  std::int32_t folder_id) {
  auto const header = read_header(file);
  if (header && header->stamp != 0 && header->stamp != folder_id) {
    return problem_with(s, store_fault::foreign);
  }
  if (fingerprint == nullptr || s.kind == store_kind::trace_database) {
    return std::nullopt;
  }
  if (!header) {
    return problem_with(s, store_fault::damaged, "it is not a database");
  }
  if (header->is_blank) {
    return problem_with(s, store_fault::empty);
  }
  return header->stamp == 0 && !fingerprint->empty() ? problem_with(s, store_fault::foreign)
                                                     : std::nullopt;
}

// Until the manifest has the key's fingerprint, only identity.db knows it.
std::string key_of_accounts(std::filesystem::path const& folder) {
  auto const header = read_header(folder / "identity.db");
  if (!header || header->is_blank) {
    return {};
  }
  return sql::connection{folder / "identity.db"}.query_text("SELECT keys FROM installation");
}

std::optional<store_problem> check_master_key(std::filesystem::path const& folder,
                                              store_definition const& s,
                                              std::string const& recorded) {
  auto found = std::string{};
  try {
    found = store_fingerprint(folder, s, 0);
  } catch (std::system_error const&) {
    throw;  // a disk or permission error is no loss
  } catch (std::runtime_error const& e) {
    return problem_with(s, store_fault::damaged, e.what());
  }
  if (!recorded.empty()) {
    return found == recorded ? std::nullopt : problem_with(s, store_fault::foreign);
  }
  auto const wanted = key_of_accounts(folder);
  if (wanted.empty() || wanted == found) {
    return std::nullopt;
  }
  return store_problem{.file = "identity.db",
                       .fault = store_fault::foreign,
                       .detail = "it was written with another identity.key"};
}

std::optional<store_problem> check_catalog_metadata(std::filesystem::path const& folder,
                                                    store_definition const& s) {
  try {
    auto files = system_io{};
    auto const versions = version_store{files, folder};
    versions.info(versions.current());
    return std::nullopt;
  } catch (corrupt_bytes const& e) {
    return problem_with(s, store_fault::damaged, e.what());
  }
}

std::optional<store_problem> check_store(std::filesystem::path const& folder,
                                         store_definition const& s,
                                         store_manifest const& manifest) {
  auto const entry = manifest.stores.find(s.name);
  if (entry == manifest.stores.end()) {
    return is_stamped(s) ? check_database_store(folder / s.name, s, nullptr, manifest.folder_id)
                         : std::nullopt;
  }
  if (auto absent = absence_of(folder, s)) {
    return absent;
  }
  auto const& recorded = entry->second;
  if (is_stamped(s)) {
    return check_database_store(folder / s.name, s, &recorded, manifest.folder_id);
  }
  if (s.kind == store_kind::journal) {
    return check_journal_store(folder / s.name, s, recorded);
  }
  if (s.kind == store_kind::master_key) {
    return check_master_key(folder, s, recorded);
  }
  if (auto damage =
          s.kind == store_kind::catalogue ? check_catalog_metadata(folder, s) : std::nullopt) {
    return damage;
  }
  return recorded.empty() || recorded == store_fingerprint(folder, s, manifest.folder_id)
             ? std::nullopt
             : problem_with(s, store_fault::damaged);
}

std::optional<store_problem> check_pages(std::filesystem::path const& folder,
                                         store_definition const& s) {
  if (!is_stamped(s) || !has_bytes(folder / s.name)) {
    return std::nullopt;
  }
  try {
    auto verdict = open_to_read_all(folder / s.name).query_text("PRAGMA integrity_check(1)");
    std::ranges::replace(verdict, '\n', ' ');
    return verdict == "ok" ? std::nullopt : problem_with(s, store_fault::damaged, verdict);
  } catch (sql::error const& e) {
    // Damage to the schema shows as SQL that does not fit it.
    if (e.cause() != failure_cause::store_damaged && e.primary_code() != SQLITE_ERROR) {
      throw;
    }
    return problem_with(s, store_fault::damaged, sqlite3_errstr(SQLITE_CORRUPT));
  }
}

// The stamp that most databases carry; 0 if most have none.
std::int32_t commonest_stamp(std::filesystem::path const& folder) {
  auto counts = std::map<std::int32_t, int>{{0, 0}};
  for (auto const& s : all_stores()) {
    if (auto const header = is_stamped(s) ? read_header(folder / s.name) : std::nullopt) {
      ++counts[header->stamp];
    }
  }
  return std::ranges::max_element(counts, {}, [](auto const& each) { return each.second; })->first;
}

bool journal_has_records(std::filesystem::path const& folder) {
  if (!has_bytes(folder / "journal.db")) {
    return false;
  }
  try {
    auto const rows = journal::sqlite_log{folder}.some_after(0, std::size_t{1} << 20U);
    return std::ranges::any_of(rows, [](auto const& row) { return row.records > 0; });
  } catch (journal::corrupt_journal const&) {
    return true;
  }
}

// A server creates all stores at its first start, host.db last, and only then takes commands. So
// host.db or a record in a journal proves that all of them existed.
store_manifest infer_manifest(std::filesystem::path const& folder, std::int32_t folder_id) {
  auto out = store_manifest{.folder_id = folder_id, .stores = {}};
  auto const last = read_header(folder / "host.db");
  if ((!last || last->is_blank) && !journal_has_records(folder) &&
      !journal_has_records(folder / "agency")) {
    return out;
  }
  for (auto const& s : all_stores()) {
    if (is_required(s) && (s.is_in_first_release || has_bytes(folder / s.name))) {
      out.stores.emplace(s.name, "");
    }
  }
  // Backups from before the manifest have no outbox. Only a server creates the snapshot folder.
  if (!exists(folder / "outbox.db") && !exists(folder / "snapshots")) {
    out.stores.erase("outbox.db");
  }
  return out;
}

}  // namespace

std::string row_anchor(std::uint64_t seq, digest256 const& hash) {
  return fmt::format("{}:{}", seq, to_hex(hash));
}

std::string store_fingerprint(std::filesystem::path const& folder,
                              store_definition const& s,
                              std::int32_t folder_id) {
  auto file = folder / s.name;
  switch (s.kind) {
    case store_kind::journal: {
      // The mark is read because the writer has the journal to itself.
      auto const book = journal::sqlite_log_options{}.book;
      auto const mark = journal::mark_file{file.replace_extension(".mark"), book}.read();
      return mark ? row_anchor(mark->seq, mark->hash) : "";
    }
    case store_kind::database:
    case store_kind::trace_database:
      return std::to_string(folder_id);
    case store_kind::master_key: {
      auto files = system_io{};
      return to_hex(load_keys(files, file).fingerprint);
    }
    case store_kind::key_file:
      return hash_of_files(folder, {std::string{s.name}});
    case store_kind::catalogue:
      return hash_of_catalogue(file);
    case store_kind::read_model:
    case store_kind::optional_file:
      return {};
  }
  std::unreachable();
}

folder_inspection inspect_stores(std::filesystem::path const& folder, inspection depth) {
  require_embedded_data(folder);
  auto const stamp = commonest_stamp(folder);
  auto const manifest_lost = [&](store_fault fault, std::string detail) {
    return folder_inspection{.manifest = infer_manifest(folder, stamp),
                             .problems = {{kManifestFile, fault, std::move(detail)}}};
  };
  auto stored = std::optional<store_manifest>{};
  try {
    stored = read_manifest(folder);
  } catch (corrupt_bytes const& e) {
    return manifest_lost(store_fault::damaged, e.what());
  }
  if (stamp != 0 && (!stored || stored->folder_id != stamp)) {
    return manifest_lost(stored ? store_fault::foreign : store_fault::missing, "");
  }
  auto out = folder_inspection{.manifest = stored ? *std::move(stored) : infer_manifest(folder, 0),
                               .problems = {}};
  for (auto const& s : all_stores()) {
    auto problem = is_required(s) ? check_store(folder, s, out.manifest) : std::nullopt;
    auto const is_skipped = depth == inspection::primary_pages && s.kind == store_kind::read_model;
    if (!problem && depth != inspection::identity && !is_skipped) {
      problem = check_pages(folder, s);
    }
    if (problem) {
      out.problems.push_back(*std::move(problem));
    }
  }
  return out;
}

store_manifest require_stores(std::filesystem::path const& folder) {
  if (postgres::find_mount(folder)) {
    refresh_node_folder(folder);
    return {};
  }
  require_not_retired(folder);
  auto found = inspect_stores(folder);
  if (!found.problems.empty()) {
    throw incomplete_folder{folder, found.problems};
  }
  return std::move(found.manifest);
}

void require_sound_copy(std::filesystem::path const& copy, std::filesystem::path const& origin) {
  require_stores(copy);
  auto problems = std::vector<store_problem>{};
  for (auto const& s : all_stores()) {
    auto found = check_pages(copy, s);
    if (found && s.kind == store_kind::database) {
      problems.push_back(*std::move(found));
    } else if (found) {  // it is rebuilt or replaced, so its damage must not cost a backup
      spdlog::warn("{} is damaged; a server that starts on this copy replaces it", s.name);
    }
  }
  if (!problems.empty()) {
    throw incomplete_folder{origin, problems};
  }
}

std::vector<store_problem> absent_stores(std::filesystem::path const& folder) {
  auto const manifest = read_manifest(folder);
  if (!manifest) {
    return {{.file = kManifestFile, .fault = store_fault::missing}};
  }
  auto out = std::vector<store_problem>{};
  for (auto const& s : all_stores()) {
    auto const is_listed = is_required(s) && manifest->stores.contains(s.name);
    if (auto absent = is_listed ? absence_of(folder, s) : std::nullopt) {
      out.push_back(*std::move(absent));
    }
  }
  return out;
}

}  // namespace chepiao::app
