#include "server/storage/read_only_folder.h"

#include <cerrno>
#include <vector>

#include <sys/file.h>

#include "server/storage/data_folder.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

std::vector<std::filesystem::path> store_paths_in(std::filesystem::path const& folder) {
  auto out = std::vector<std::filesystem::path>{};
  for (auto const& each : all_stores()) {
    out.push_back(folder / each.name);
  }
  return out;
}

}  // namespace

read_only_folder::read_only_folder(std::filesystem::path const& path)
    : lock_{path / "lock", O_RDONLY}, databases_{store_paths_in(path)} {
  if (!is_directory(path)) {
    throw std::runtime_error{"there is no folder " + path.string()};
  }
  require_finished_restore(path);
  if (lock_.is_open() && ::flock(lock_.get(), LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
    throw folder_in_use{path.string() + " is in use by another chepiao process"};
  }
}

bool is_writable_server_folder(std::filesystem::path const& path) {
  return ::access((path / "snapshots").c_str(), W_OK) == 0;  // only a server creates it
}

}  // namespace chepiao::app
