#pragma once

#include <filesystem>
#include <system_error>

#include <sys/stat.h>

#include "test/support/temporary_folder.h"

namespace chepiao::test {

// A temporary folder on another file system than the usual one, which may be in memory.
class folder_on_other_disk {
 public:
  folder_on_other_disk() { create_directory(path_); }
  ~folder_on_other_disk() {
    auto ignored = std::error_code{};
    remove_all(path_, ignored);
  }
  folder_on_other_disk(folder_on_other_disk const&) = delete;
  folder_on_other_disk& operator=(folder_on_other_disk const&) = delete;

  std::filesystem::path const& path() const { return path_; }

 private:
  static dev_t device_of(std::filesystem::path const& path) {
    struct stat info{};
    return ::stat(path.c_str(), &info) == 0 ? info.st_dev : dev_t{};
  }

  temporary_folder usual_;  // gives it a unique name
  std::filesystem::path path_ =
      (device_of(usual_.path()) == device_of("/dev/shm") ? "/var/tmp" : "/dev/shm") /
      usual_.path().filename();
};

}  // namespace chepiao::test
