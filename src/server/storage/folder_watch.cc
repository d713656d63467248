#include "server/storage/folder_watch.h"

#include <cerrno>
#include <system_error>

#include <fmt/ranges.h>
#include <spdlog/spdlog.h>
#include <sys/stat.h>

#include "server/storage/store_list.h"
#include "server/storage/store_manifest.h"

namespace chepiao::app {
namespace {

constexpr auto kLookInterval = std::chrono::milliseconds{10};
// Below it nothing more is decided, so that what is decided already still fits.
constexpr auto kFreeBytesMin = std::uintmax_t{1} << 20U;

}  // namespace

void folder_watch::start() {
  auto const add = [this](std::string name, bool stays_open) {
    struct stat about{};
    if (::stat((folder_ / name).c_str(), &about) != 0) return;
    files_.push_back({std::move(name), stays_open ? std::optional{about.st_ino} : std::nullopt});
  };
  add(kManifestFile, false);
  for (auto const& each : all_stores()) {
    if (each.kind == store_kind::catalogue) {
      add(std::string{each.name} + "/current", false);
    } else if (is_required(each) && each.kind != store_kind::trace_database) {
      add(std::string{each.name}, each.kind == store_kind::journal || is_database(each));
    }
    // Its latest commits are there.
    if (each.kind == store_kind::journal || each.kind == store_kind::database) {
      add(std::string{each.name} + "-wal", true);
    }
  }
  is_started_ = true;
}

std::vector<std::string> folder_watch::lost_files() const {
  auto out = std::vector<std::string>{};
  if (!is_started_) return out;
  for (auto const& [name, inode] : files_) {
    struct stat about{};
    auto const is_there = ::stat((folder_ / name).c_str(), &about) == 0;
    if (is_there ? inode.value_or(about.st_ino) != about.st_ino : errno == ENOENT) {
      out.push_back(name);
    }
  }
  return out;
}

folder_watch::state folder_watch::current() const {
  auto const is_fresh = [this] {
    return std::chrono::steady_clock::now() - looked_at_.load() < kLookInterval;
  };
  if (!is_started_ || is_fresh()) return state_;
  auto const lock = std::lock_guard{mutex_};
  if (is_fresh()) return state_;
  auto const lost = lost_files();
  auto unknown = std::error_code{};
  auto const next = !lost.empty() ? state::incomplete
                    : std::filesystem::space(folder_, unknown).available < kFreeBytesMin
                        ? state::full
                        : state::sound;
  if (state_.exchange(next) != next) {
    if (next == state::incomplete) {
      spdlog::critical(
          "nothing is sold, because the data folder has lost {}. Put that back, or restore",
          fmt::join(lost, ", "));
    } else if (next == state::full) {
      spdlog::error("nothing is sold, because the data folder's disk is full");
    } else {
      spdlog::info("the data folder is sound again");
    }
  }
  looked_at_ = std::chrono::steady_clock::now();
  return next;
}

}  // namespace chepiao::app
