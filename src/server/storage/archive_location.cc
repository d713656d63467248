#include "server/storage/archive_location.h"

#include <algorithm>
#include <cerrno>
#include <system_error>

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <unistd.h>

#include "platform/base/file_descriptor.h"
#include "platform/base/io.h"
#include "platform/journal/archive_file.h"
#include "platform/journal/archived_log.h"
#include "platform/journal/open_journal.h"
#include "platform/text/byte_view.h"
#include "server/storage/archive_check.h"
#include "server/storage/database_stamp.h"
#include "server/storage/folder_role.h"
#include "server/storage/installation.h"
#include "server/storage/node_folder.h"
#include "server/storage/restore_record.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {
namespace {

constexpr auto kMovedFileBytesMax = std::uint64_t{1} << 30U;

constexpr auto kOwnerFile = "owner";
constexpr auto kClusterOwner = std::string_view{"cluster "};

std::filesystem::path link_of(std::filesystem::path const& data_folder,
                              journal_location const& location) {
  return data_folder / location.folder / journal::kArchiveFolder;
}

std::filesystem::path resolved(std::filesystem::path const& path) {
  auto const out = weakly_canonical(absolute(path));
  return out.has_filename() ? out : out.parent_path();
}

// Also if it leads nowhere: a share that is not mounted must not be created anew.
bool links_to(std::filesystem::path const& link, std::filesystem::path const& target) {
  return is_symlink(link) && read_symlink(link) == target;
}

void require_other_owner_gone(std::filesystem::path const& shared, std::string const& own) {
  auto const owner = read_marker(shared, kOwnerFile).value_or(own);
  auto error = std::error_code{};
  auto const is_in_use = [&] {
    return equivalent(link_of(owner, kSalesJournal), shared / kSalesJournal.shared_name, error) &&
           !read_marker(owner, kRetiredMarker);
  };
  if (owner != own && (owner.starts_with(kClusterOwner) || is_in_use())) {
    throw storage_error{
        "archive_foreign",
        fmt::format("{} is the archive of {}. Give --archive a new folder; or, if that "
                    "installation will never run again, delete {}",
                    shared.string(), owner, (shared / kOwnerFile).string()),
        "该归档目录属于另一个系统；请指定新目录，若对方不再运行也可删除其中的 owner 文件"};
  }
}

void require_outside_own_archives(std::filesystem::path const& data_folder,
                                  std::filesystem::path const& shared) {
  auto const is_within = [](std::filesystem::path const& inner,
                            std::filesystem::path const& outer) {
    return std::ranges::mismatch(outer, inner).in1 == outer.end();
  };
  auto const own = resolved(data_folder);
  if (shared == own || is_within(shared, own / journal::kArchiveFolder) ||
      is_within(shared, own / kAgencyJournal.folder)) {
    throw storage_error{
        "archive_misplaced",
        fmt::format("--archive needs a folder of its own. Without it, the archive is in {}",
                    own.string()),
        "归档目录须是单独的目录；不指定时，归档位于数据目录中"};
  }
}

void require_fitting_segments(std::filesystem::path const& data_folder,
                              journal_location const& location,
                              std::filesystem::path const& target) {
  auto const link = link_of(data_folder, location);
  auto const segments = journal::segment_folder{target};
  if (!has_bytes(data_folder / location.store)) {
    if (!segments.all().empty()) {
      refuse_foreign_segment(target / segments.all().front().name);
    }
    return;
  }
  auto const log = journal::open_journal(data_folder / location.folder);
  require_own_archive(*log, target);
  if (is_symlink(link) && !exists(link) && segments.all().empty() && log->before_table().seq > 0) {
    throw storage_error{"archive_needed",
                        fmt::format("the archive is neither in {}, where it was, nor in {}",
                                    read_symlink(link).string(), target.string()),
                        "原归档目录不存在，新目录中也没有归档"};
  }
}

// Files never change and are written whole, so a copy that was interrupted can be repeated.
void copy_archive_files(std::filesystem::path const& from, std::filesystem::path const& to) {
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
    // Two copies of one journal may have made different bases at the same row.
    if (target.extension() != ".base" && files.read(target, kMovedFileBytesMax) != bytes) {
      throw storage_error{"archive_foreign",
                          fmt::format("{} differs from {}; delete the one that is damaged",
                                      target.string(), each.path().string()),
                          "两个归档目录中的同名文件不一致，请删除损坏的那个"};
    }
  }
}

void create_archive_folder(std::filesystem::path const& folder) {
  auto error = std::error_code{};
  create_directories(folder, error);
  if (error || ::access(folder.c_str(), W_OK) != 0) {
    throw storage_error{
        "archive_unwritable",
        fmt::format("--archive: {} cannot be written: {}", folder.string(),
                    error ? error.message() : std::generic_category().message(errno)),
        "归档目录不可写"};
  }
}

// An earlier link's folder is kept, because it may be another server's.
void link_archive(std::filesystem::path const& link,
                  std::filesystem::path const& target,
                  bool brings_files) {
  if (links_to(link, target)) {
    return;
  }
  create_archive_folder(target);
  create_directories(link.parent_path());
  auto error = std::error_code{};
  if (exists(link) && (brings_files || !is_symlink(link)) && !equivalent(link, target, error)) {
    spdlog::info("copying the archive {} to {}", resolved(link).string(), target.string());
    copy_archive_files(link, target);
  }
  // Renamed first, so that a crash leaves no half of it to be taken for the whole.
  auto const old = std::filesystem::path{link} += ".old";
  remove_all(old);
  std::filesystem::rename(link, old, error);
  create_directory_symlink(target, link);
  posix::sync_folder(link);
  remove_all(old);
}

}  // namespace

void relocate_archives(std::filesystem::path const& data_folder,
                       std::filesystem::path const& shared) {
  if (shared.empty()) {
    return;
  }
  if (read_restore_record(data_folder).value_or(restore_record{}).is_rehearsal) {
    spdlog::warn("a rehearsal ignores --archive, which may be the real server's");
    return;
  }
  auto const place = resolved(shared);
  require_embedded_data(data_folder);
  require_outside_own_archives(data_folder, place);
  require_other_owner_gone(place, resolved(data_folder).string());
  for (auto const& each : kJournalLocations) {
    if (!links_to(link_of(data_folder, each), place / each.shared_name)) {
      require_fitting_segments(data_folder, each, place / each.shared_name);
    }
  }
  for (auto const& each : kJournalLocations) {
    link_archive(link_of(data_folder, each), place / each.shared_name, true);
  }
  if (exists(link_of(data_folder, kSalesJournal))) {  // else the job reports it, and sales go on
    claim_linked_archive(data_folder);
  }
}

void link_archives(std::filesystem::path const& data_folder, std::filesystem::path const& shared) {
  if (shared.empty()) {
    return;
  }
  require_outside_own_archives(data_folder, resolved(shared));
  for (auto const& each : kJournalLocations) {
    link_archive(link_of(data_folder, each), resolved(shared) / each.shared_name, false);
  }
}

void claim_linked_archive(std::filesystem::path const& data_folder) {
  auto const link = link_of(data_folder, kSalesJournal);
  if (!is_symlink(link)) {
    return;
  }
  auto const shared = read_symlink(link).parent_path();
  if (!exists(link)) {
    throw storage_error{"archive_needed",
                        fmt::format("{} is not there; mount it, or give --archive its new name",
                                    read_symlink(link).string()),
                        "归档目录不存在；请挂载该目录，或指定它的新位置"};
  }
  auto const own = is_node_folder(data_folder)
                       ? std::string{kClusterOwner} + cached_installation(data_folder)
                       : resolved(data_folder).string();
  require_other_owner_gone(shared, own);
  if (read_marker(shared, kOwnerFile) != own) {
    write_marker(shared, kOwnerFile, own);
  }
}

std::string shared_archive_id(std::filesystem::path const& shared) {
  auto const file = shared / "id";
  if (!exists(file)) {
    // Nodes may start at once, and only the first link succeeds.
    create_archive_folder(shared);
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
