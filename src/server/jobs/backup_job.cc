#include "server/jobs/backup_job.h"

#include <stdexcept>

#include <spdlog/spdlog.h>

#include "server/storage/backup_repository.h"
#include "server/storage/partial_backup.h"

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
  auto const place = back_up_under_free_name(with, all);
  repository.rotate(with.time.now(), place);
  return place.filename().string();
}

}  // namespace chepiao::app
