#include "server/storage/partial_backup.h"

#include <cerrno>

#include <sys/file.h>
#include <sys/stat.h>

namespace chepiao::app {
namespace {

std::filesystem::path create_partial_folder(std::filesystem::path target) {
  target += kPartialSuffix;
  if (::mkdir(target.c_str(), S_IRWXU) != 0 && errno != EEXIST) {
    posix::fail(target, "mkdir");
  }
  return target;
}

// A file system without locks must still take backups.
bool try_lock_folder(posix::descriptor const& folder) {
  return folder.is_open() &&
         (::flock(folder.get(), LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK);
}

}  // namespace

std::filesystem::path clear_partial_backup(std::filesystem::path const& target) {
  auto partial = target;
  partial += kPartialSuffix;
  if (!is_directory(symlink_status(partial)) || !std::filesystem::is_empty(partial)) {
    remove_all(partial);
  }
  return partial;
}

backup_claim::backup_claim(std::filesystem::path const& target)
    : folder_{create_partial_folder(target), O_RDONLY}, is_held_{try_lock_folder(folder_)} {}

}  // namespace chepiao::app
