#include "server/storage/store_copy.h"

#include <cerrno>
#include <map>
#include <system_error>

#include <sys/stat.h>

#include "platform/base/io.h"
#include "platform/crypto/key_generations.h"
#include "platform/db/sql.h"
#include "platform/journal/backup.h"
#include "server/storage/store_list.h"
#include "server/storage/store_manifest.h"
#include "server/storage/store_registry.h"

namespace chepiao::app {
namespace {

void copy_if_present(std::filesystem::path const& from, std::filesystem::path const& to) {
  auto files = system_io{};
  if (auto const bytes = files.read(from, std::uint64_t{1} << 32U)) {
    files.create_folders(to.parent_path());
    files.write_atomic(to, *bytes);
  }
}

// Catalog versions share files as hard links, and so do their copies where the target has them.
bool link_to_copy(struct stat const& source,
                  std::filesystem::path const& target,
                  std::map<ino_t, std::filesystem::path>& copied) {
  if (source.st_nlink < 2) {
    return false;
  }
  auto const [first, is_new] = copied.emplace(source.st_ino, target);
  if (is_new) {
    return false;
  }
  create_directories(target.parent_path());
  auto error = std::error_code{};
  create_hard_link(first->second, target, error);
  return !error;
}

// Drafts may be deleted while they are copied.
void copy_tree(std::filesystem::path const& from,
               std::filesystem::path const& to,
               std::map<ino_t, std::filesystem::path>& copied) {
  auto error = std::error_code{};
  auto const entries = std::filesystem::directory_iterator{from, error};
  if (error && error != std::errc::no_such_file_or_directory) {
    throw std::system_error{error, from.string()};
  }
  for (auto const& each : entries) {
    auto const target = to / each.path().filename();
    struct stat info{};
    if (::stat(each.path().c_str(), &info) != 0 && errno == ENOENT) {
      continue;
    }
    if (S_ISDIR(info.st_mode)) {
      copy_tree(each.path(), target, copied);
    } else if (each.path().extension() != ".tmp" && !link_to_copy(info, target, copied)) {
      copy_if_present(each.path(), target);
    }
  }
}

void copy_database(std::filesystem::path const& from, std::filesystem::path const& to) {
  if (exists(from)) {
    create_directories(to.parent_path());
    auto source = open_to_read_all(from);
    sql::backup(source, to);
  }
}

}  // namespace

// A second connection must not checkpoint (see open_reader), but a reader that is alone would leave
// a WAL behind.
sql::connection open_to_read_all(std::filesystem::path const& file) {
  using mode = sql::connection::mode;
  auto const has_wal = std::filesystem::exists(file.string() + "-wal");
  return sql::connection{file, has_wal ? mode::read_only : mode::read_write_create};
}

void copy_databases(std::filesystem::path const& from,
                    std::filesystem::path const& to,
                    backup_phase phase) {
  for (auto const& s : all_stores()) {
    if (is_database(s) && s.backup == phase) {
      copy_database(from / s.name, to / s.name);
    }
  }
}

void copy_plain_files(std::filesystem::path const& from, std::filesystem::path const& to) {
  auto const lock = lock_catalog_files();
  copy_if_present(from / kManifestFile, to / kManifestFile);
  for (auto const& s : all_stores()) {
    if (s.kind == store_kind::key_file || s.kind == store_kind::optional_file) {
      copy_if_present(from / s.name, to / s.name);
    } else if (s.kind == store_kind::catalogue) {
      auto copied = std::map<ino_t, std::filesystem::path>{};
      copy_tree(from / s.name, to / s.name, copied);
    }
  }
}

void copy_screenshots(std::filesystem::path const& from, std::filesystem::path const& to) {
  auto copied = std::map<ino_t, std::filesystem::path>{};
  copy_tree(from / "agency" / "screens", to / "agency" / "screens", copied);
}

void copy_closed_stores(std::filesystem::path const& from, std::filesystem::path const& to) {
  // The manifest comes first, so that an interrupted copy does not pass the check.
  copy_plain_files(from, to);
  auto files = system_io{};
  copy_keys(files, from / "identity.key", to);
  if (exists(from / "agency" / "journal.db")) {
    journal::backup(from / "agency", to / "agency");
  }
  for (auto const& s : all_stores()) {
    if (is_database(s)) {
      copy_database(from / s.name, to / s.name);
    }
  }
  copy_if_present(from / "logbook.end", to / "logbook.end");
}

}  // namespace chepiao::app
