#include "server/storage/archive_location.h"

#include <algorithm>
#include <system_error>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "platform/base/file_descriptor.h"
#include "platform/base/io.h"
#include "platform/journal/archive_file.h"
#include "platform/journal/archived_log.h"
#include "platform/text/byte_view.h"
#include "server/storage/installation.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {
namespace {

constexpr auto kMovedFileBytesMax = std::uint64_t{1} << 30U;

// Files never change and are written whole, so a move that was interrupted can be repeated.
void move_archive(std::filesystem::path const& from, std::filesystem::path const& to) {
  spdlog::info("moving the archive {} to {}", from.string(), to.string());
  auto files = system_io{};
  for (auto const& each : std::filesystem::recursive_directory_iterator{from}) {
    if (!each.is_regular_file()) {
      continue;
    }
    auto const target = to / each.path().lexically_relative(from);
    auto const bytes = files.read(each, kMovedFileBytesMax).value();
    if (!exists(target)) {
      journal::write_archive_file(target, bytes);
    }
    if (files.read(target, kMovedFileBytesMax) != bytes) {
      throw storage_error{"archive_foreign",
                          fmt::format("{} differs from {}; give --archive a new folder",
                                      target.string(), each.path().string()),
                          "归档目录中已有不同的文件，请指定一个新目录"};
    }
  }
  remove_all(from);
}

}  // namespace

void link_archives(std::filesystem::path const& data_folder, std::filesystem::path const& shared) {
  if (shared.empty()) {
    return;
  }
  for (auto const& each : kJournalLocations) {
    auto const link = data_folder / each.folder / journal::kArchiveFolder;
    auto const target = weakly_canonical(absolute(shared)) / each.shared_name;
    if (is_symlink(link) && read_symlink(link) == target) {
      continue;  // also if it leads nowhere: a share that is not mounted must not be created anew
    }
    auto const own = weakly_canonical(absolute(link).parent_path()) / journal::kArchiveFolder;
    if (std::ranges::mismatch(own, target).in1 == own.end()) {
      throw storage_error{
          "archive_misplaced",
          fmt::format("--archive must be outside {}, which is the default", own.string()),
          "归档目录不能位于数据目录自带的归档目录之内"};
    }
    create_directories(target);
    create_directories(link.parent_path());
    if (is_symlink(link)) {
      std::filesystem::remove(link);
    } else if (exists(link)) {
      move_archive(link, target);
    }
    create_directory_symlink(target, link);
    posix::sync_folder(link);
  }
}

std::string shared_archive_id(std::filesystem::path const& shared) {
  auto const file = shared / "id";
  if (!exists(file)) {
    // Nodes may start at once, and only the first link succeeds.
    auto const id = new_installation_id();
    auto const proposal = shared / ("id-" + id);
    journal::write_archive_file(proposal, bytes_of(id));
    auto error = std::error_code{};
    create_hard_link(proposal, file, error);
    if (error && error != std::errc::file_exists) {  // a file system without links
      std::filesystem::rename(proposal, file);
    }
    std::filesystem::remove(proposal);
  }
  return std::string{chars_of(system_io{}.read(file, kMovedFileBytesMax).value())};
}

}  // namespace chepiao::app
