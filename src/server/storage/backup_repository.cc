#include "server/storage/backup_repository.h"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <spdlog/spdlog.h>

#include "platform/text/byte_view.h"
#include "platform/text/scan.h"
#include "server/storage/folder_role.h"
#include "server/storage/same_disk.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {
namespace {

// The nodes of a cluster may each have another path for their shared folder.
constexpr auto kClaimedFoldersMax = std::size_t{16};
constexpr auto kClaimedFoldersBytesMax = std::uint64_t{1} << 20U;

// Links are not followed: one may lead elsewhere while the disk is away.
std::filesystem::path normal_folder_name(std::filesystem::path const& folder) {
  return (absolute(folder) / "").lexically_normal().parent_path();
}

}  // namespace

backup_repository::backup_repository(std::filesystem::path const& folder,
                                     installation owner,
                                     policy rules)
    : folder_{folder, owner.is_own}, owner_{std::move(owner)}, policy_{std::move(rules)} {}

repository_state backup_repository::state() const {
  using enum repository_state;
  auto const marked = marked_owner();
  if (marked && *marked != owner_.id) return marked->empty() ? ready : foreign;
  auto const claimed = claimed_folders();
  auto const was_claimed = [&](bool on_data_disk) {
    return std::ranges::count(claimed, claim_line(on_data_disk)) > 0;
  };
  // A mount point keeps the mark of a backup that was made before the disk was first mounted.
  if (marked) return was_claimed(false) && is_on_data_disk() ? missing : ready;
  if (was_claimed(false) || was_claimed(true)) return missing;
  // Earlier releases left no mark.
  return folder_.newest().empty() && !folder_.foreign_names().empty() ? foreign : ready;
}

bool backup_repository::is_on_data_disk() const {
  return is_on_same_disk(folder_.path(), owner_.data_folder);
}

bool backup_repository::protects_data() const {
  return !is_on_data_disk() && state() == repository_state::ready && !folder_.newest().empty();
}

std::vector<backup_repository::entry> backup_repository::list(instant now) const {
  auto const names = folder_.names();
  auto days = std::vector<service_day>{};
  days.reserve(names.size());
  for (auto const& name : names) {
    days.push_back(policy_.day_of(backup_folder::time_of(name)));
  }
  auto out = std::vector<entry>{};
  for (auto const verdict : assign_generations(days, policy_.day_of(now), policy_.kept)) {
    out.push_back({names[out.size()], verdict});
  }
  return out;
}

void backup_repository::claim() const {
  auto const& path = folder_.path();
  switch (state()) {
    case repository_state::missing:
      throw storage_error{
          "backup_disk_missing",
          fmt::format("{} is not the folder that held the backups. Mount its disk. If the disk is "
                      "new, accept it in the console under Go live, or put an empty file {} there",
                      path.string(), kBackupOwnerFile),
          "备份磁盘未挂载；如果确实更换了磁盘，请在控制台的上线页面确认使用该文件夹"};
    case repository_state::foreign:
      throw storage_error{
          "backup_folder_foreign",
          fmt::format("{} belongs to another installation. If this server has lost its data, stop "
                      "it and restore a backup. Otherwise choose another folder, or accept this "
                      "one in the console under Go live",
                      path.string()),
          "该备份文件夹属于另一个系统；如果本服务器丢失了数据，请停止它并从备份恢复"};
    case repository_state::ready:
      break;
  }
  // The mark is empty until the record is written, so a crash leaves the folder ready.
  auto const marked = marked_owner();
  if (!marked) accept();
  remember_claim();
  if (marked != owner_.id) write_marker(path, kBackupOwnerFile, owner_.id);
}

void backup_repository::accept() const {
  create_directories(folder_.path());
  write_marker(folder_.path(), kBackupOwnerFile, "");
}

void backup_repository::rotate(instant now, std::filesystem::path const& verified) const {
  for (auto const& each : list(now)) {
    if (!each.verdict.is_kept && each.name != verified.filename()) folder_.remove(each.name);
  }
}

// A failing disk must not take the console's page with it.
std::optional<std::string> backup_repository::marked_owner() const {
  try {
    return read_marker(folder_.path(), kBackupOwnerFile);
  } catch (std::system_error const& e) {
    spdlog::warn("the backup folder cannot be read: {}", e.what());
    return std::nullopt;
  }
}

std::vector<std::string> backup_repository::claimed_folders() const {
  auto const bytes =
      owner_.data_files.read(owner_.data_folder / kClaimedBackupFolders, kClaimedFoldersBytesMax);
  auto out = std::vector<std::string>{};
  for (auto rest = bytes ? chars_of(*bytes) : std::string_view{}; !rest.empty();) {
    out.emplace_back(take_field(rest, '\n'));
  }
  return out;
}

std::string backup_repository::claim_line(bool on_data_disk) const {
  return fmt::format("{} {}", on_data_disk ? "data-disk" : "other-disk",
                     normal_folder_name(folder_.path()).string());
}

void backup_repository::remember_claim() const {
  auto const before = claimed_folders();
  auto const on_data_disk = is_on_data_disk();
  auto const line = claim_line(on_data_disk);
  if (std::ranges::count(before, line) > 0) return;
  auto lines = before;
  std::erase(lines, claim_line(!on_data_disk));
  // A restored server, and each node of a cluster, begins without a folder inside its data.
  auto error = std::error_code{};
  if (!on_data_disk ||
      !equivalent(normal_folder_name(folder_.path()).parent_path(), owner_.data_folder, error)) {
    lines.insert(lines.begin(), line);
  }
  lines.resize(std::min(lines.size(), kClaimedFoldersMax));
  if (lines != before) {
    auto const text = fmt::to_string(fmt::join(lines, "\n"));
    owner_.data_files.write_atomic(owner_.data_folder / kClaimedBackupFolders, bytes_of(text));
  }
}

}  // namespace chepiao::app
