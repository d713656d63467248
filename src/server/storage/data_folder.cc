#include "server/storage/data_folder.h"

#include <cerrno>
#include <system_error>
#include <thread>
#include <utility>

#include <fcntl.h>
#include <spdlog/spdlog.h>
#include <sys/file.h>
#include <unistd.h>

#include "platform/db/lazy_file.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

void remove_access_of_others(std::filesystem::path const& path) {
  using std::filesystem::perms;
  constexpr auto kOthers = perms::group_all | perms::others_all;
  auto error = std::error_code{};
  auto const status = std::filesystem::status(path, error);
  // The sticky bit marks a shared folder, such as /tmp, which is not ours to close.
  if (error || (status.permissions() & kOthers) == perms::none ||
      (status.permissions() & perms::sticky_bit) != perms::none) {
    return;
  }
  std::filesystem::permissions(path, kOthers, std::filesystem::perm_options::remove, error);
  if (error) {
    spdlog::warn("other users can read {}, and its mode cannot be changed: {}", path.string(),
                 error.message());
  }
}

bool lock_within(int fd, std::chrono::milliseconds timeout) {
  constexpr auto kPollInterval = std::chrono::milliseconds{20};
  auto const deadline = std::chrono::steady_clock::now() + timeout;
  while (::flock(fd, LOCK_EX | LOCK_NB) != 0) {
    if (std::chrono::steady_clock::now() >= deadline) {
      return false;
    }
    std::this_thread::sleep_for(kPollInterval);
  }
  return true;
}

}  // namespace

void require_finished_restore(std::filesystem::path const& folder) {
  if (std::filesystem::exists(folder / kUnfinishedRestore)) {
    throw std::runtime_error{"a restore into " + folder.string() +
                             " did not finish: empty the folder and restore again"};
  }
}

void create_private_folder(std::filesystem::path const& path) {
  std::filesystem::create_directories(path);
  remove_access_of_others(path);
}

void make_stores_private(std::filesystem::path const& folder) {
  for (auto const* const each : {".", "agency", "snapshots"}) {
    remove_access_of_others(folder / each);
  }
  for (auto const& s : all_stores()) {
    for (auto const* const suffix : {"", "-wal", "-shm"}) {
      remove_access_of_others(folder / (std::string{s.name} + suffix));
    }
  }
}

data_folder::data_folder(std::filesystem::path path,
                         when_missing missing,
                         std::chrono::milliseconds lock_timeout)
    : path_{std::move(path)} {
  if (missing == when_missing::create) {
    create_private_folder(path_);
  } else if (!std::filesystem::is_directory(path_)) {
    throw std::runtime_error{"there is no folder " + path_.string()};
  }
  require_finished_restore(path_);
  auto const file = path_ / "lock";
  lock_ = ::open(file.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (lock_ < 0) {
    throw std::system_error{errno, std::generic_category(), file.string()};
  }
  if (!lock_within(lock_, lock_timeout)) {
    ::close(lock_);
    throw folder_in_use{path_.string() + " is in use by another chepiao process"};
  }
  for (auto const& s : all_stores()) {
    if (s.kind == store_kind::read_model) {
      sql::lazy_file::discard_unfinished(path_ / s.name);
    }
  }
}

data_folder::~data_folder() {
  ::close(lock_);
}

}  // namespace chepiao::app
