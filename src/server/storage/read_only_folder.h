#pragma once

#include <filesystem>

#include "platform/base/file_descriptor.h"
#include "platform/db/read_only_files.h"

namespace chepiao::app {

// A backup or a stopped server's folder that this process reads without changing a byte of it, for
// as long as the object lives. It may be on read-only media. Throws as data_folder does.
class read_only_folder {
 public:
  explicit read_only_folder(std::filesystem::path const&);

 private:
  posix::descriptor lock_;  // shared; a backup has no lock file
  sql::read_only_files databases_;
};

// Whether a server has run in the folder and could do so again. After a crash, such a folder may
// need the repairs that opening it for writing makes.
bool is_writable_server_folder(std::filesystem::path const&);

}  // namespace chepiao::app
