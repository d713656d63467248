#include "server/jobs/backup_job.h"

#include <cstdint>
#include <stdexcept>
#include <system_error>

#include <spdlog/spdlog.h>

#include "platform/base/guarded_clock.h"
#include "server/storage/backup_repository.h"
#include "server/storage/partial_backup.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

// A backup is named by its second, which an earlier one or another server may have taken.
std::filesystem::path back_up_under_free_name(daily_work const& with, backup_folder const& all) {
  auto const now = with.time.now();
  for (auto at = now; at < now + seconds{1000}; at += seconds{1}) {
    auto place = all.place_for(at);
    if (exists(place)) {
      continue;
    }
    if (auto const claim = backup_claim{place}; claim.is_held()) {
      with.back_up(place, all.newest());
      return place;
    }
  }
  throw std::runtime_error{"no name is free from " + all.place_for(now).string() + " on"};
}

// A backup that fills the data's disk would stop the sales.
void require_room_beside_data(std::filesystem::path const& data_folder) {
  constexpr auto kMargin = std::uintmax_t{64} << 20U;
  auto bytes = std::uintmax_t{0};
  for (auto const& each : all_stores()) {
    auto absent = std::error_code{};
    auto const size = std::filesystem::file_size(data_folder / each.name, absent);
    if (!absent && is_required(each)) bytes += size;
  }
  if (space(data_folder).available < 3 * bytes + kMargin) {
    throw storage_error{
        "backup_disk_full",
        "the data's disk has too little room for a backup. Choose a backup folder on another disk",
        "数据所在磁盘的空间不足以备份，请把备份文件夹改到另一块磁盘"};
  }
}

}  // namespace

std::string make_backup(daily_work const& with) {
  auto const repository = with.open_backups();
  repository.claim();
  auto const& all = repository.folder();
  if (auto const foreign = all.foreign_names(); !foreign.empty()) {
    spdlog::warn(
        "{} holds backups whose history this installation lacks ({}, the newest is {}). They are "
        "kept until you delete them. If this server has lost its data, stop it and restore one",
        all.path().string(), foreign.size(), foreign.front());
  }
  all.remove_unfinished();
  // Whoever restores takes the last name for the newest backup.
  if (overrules_journal(with.time) && status_of(with.time) == clock_status::ok) {
    all.correct_dates(with.time.now());
  }
  if (with.backups.get().is_default) require_room_beside_data(with.data_folder);
  auto const place = back_up_under_free_name(with, all);
  repository.rotate(with.time.now(), place);
  return place.filename().string();
}

}  // namespace chepiao::app
