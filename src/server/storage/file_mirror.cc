#include "server/storage/file_mirror.h"

#include <functional>
#include <mutex>
#include <stdexcept>
#include <system_error>

#include <fmt/format.h>

#include "platform/db/mount.h"
#include "platform/db/transaction.h"
#include "server/storage/file_transfer.h"
#include "server/storage/installation.h"

namespace chepiao::app {
namespace {

constexpr auto kVersionMetadata = std::string_view{"/version.json"};

// Keeps the order of changes on the disk the same as in the database.
std::unique_lock<std::mutex> lock_mirror() {
  static auto mutex = std::mutex{};
  return std::unique_lock{mutex};
}

postgres::mount_options mount_of(std::filesystem::path const& folder) {
  auto found = postgres::find_mount(folder);
  if (!found) {
    throw std::logic_error{folder.string() + " is not mounted"};
  }
  return *std::move(found);
}

// Files change rarely, so each change has a connection of its own.
void commit_files(postgres::mount_options const& mount,
                  std::function<void(file_table&)> const& change) {
  auto db = connect_files_writer(mount);
  auto table = file_table{db};
  table.create_if_missing();
  auto all = transaction{db};
  change(table);
  all.commit();
}

void commit_file(postgres::mount_options const& mount,
                 std::string const& name,
                 std::function<void(file_table&)> const& change) {
  try {
    commit_files(mount, change);
  } catch (sql::error const& e) {
    throw std::system_error{std::make_error_code(std::errc::io_error),
                            fmt::format("{} was not stored in the database: {}", name, e.what())};
  }
}

// The other files of a version, some of which are hard links, follow its version.json.
bool is_committed_by_itself(std::string const& name) {
  return is_mirrored(name) && (version_folder_of(name).empty() || name.ends_with(kVersionMetadata));
}

}  // namespace

std::optional<std::vector<std::byte>> mirrored_io::read(std::filesystem::path const& path,
                                                        std::uint64_t size_max) {
  return disk_.read(path, size_max);
}

// The disk is written first, so that a full one fails the change before the database has it.
void mirrored_io::write_atomic(std::filesystem::path const& path,
                               std::span<std::byte const> bytes) {
  auto const name = path.lexically_relative(folder_).string();
  auto const mount = is_committed_by_itself(name) ? postgres::find_mount(folder_) : std::nullopt;
  if (!mount) {
    disk_.write_atomic(path, bytes);
    return;
  }
  auto const lock = lock_mirror();
  auto const staged = std::filesystem::path{path} += ".staged.tmp";
  disk_.write_atomic(staged, bytes);
  try {
    commit_file(*mount, name, [&](file_table& table) {
      if (auto const version = version_folder_of(name); !version.empty()) {
        table.remove_folder(version);
        for (auto const& each : disk_.list(folder_ / version)) {
          if (auto const other = fmt::format("{}/{}", version, each); is_mirrored(other)) {
            upload_file(table, folder_, other);
          }
        }
      }
      upload_file(table, folder_, name, bytes);
    });
  } catch (...) {
    disk_.remove(staged);
    throw;
  }
  std::filesystem::rename(staged, path);
}

std::vector<std::string> mirrored_io::list(std::filesystem::path const& path) {
  return disk_.list(path);
}

void mirrored_io::remove(std::filesystem::path const& path) {
  auto const name = path.lexically_relative(folder_).string();
  auto const mount = is_committed_by_itself(name) ? postgres::find_mount(folder_) : std::nullopt;
  if (!mount) {
    disk_.remove(path);
    return;
  }
  auto const lock = lock_mirror();
  commit_file(*mount, name, [&](file_table& table) {
    auto const version = version_folder_of(name);
    version.empty() ? table.remove(name) : table.remove_folder(version);
  });
  disk_.remove(path);
}

void mirrored_io::create_folders(std::filesystem::path const& path) {
  disk_.create_folders(path);
}

void pull_files(std::filesystem::path const& folder) {
  static auto cache = digest_cache{};
  auto const where = mount_of(folder).where;
  auto const lock = lock_mirror();
  auto snapshot = open_snapshot(where, milliseconds{10'000});
  auto table = file_table{snapshot};
  download_files(table, folder, cache);
}

void push_files(std::filesystem::path const& folder, std::vector<std::string> const& names) {
  auto const lock = lock_mirror();
  commit_files(mount_of(folder), [&](file_table& table) {
    for (auto const& name : names) {
      upload_file(table, folder, name);
    }
  });
}

}  // namespace chepiao::app
