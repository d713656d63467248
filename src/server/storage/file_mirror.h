#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/io.h"

// The mirror of a data folder's loose files in PostgreSQL: catalog versions and drafts, the key
// ring, generated keys, job state and screenshots. On a mounted folder the database holds the
// originals, and the folder holds copies.

namespace chepiao::app {

// The file system of a data folder. While the folder is mounted, a change to a mirrored file is
// committed in the database first; without an epoch it is refused. A catalog version is committed
// whole, with its version.json. Database failures become std::system_error.
class mirrored_io final : public io {
 public:
  explicit mirrored_io(std::filesystem::path data_folder) : folder_{std::move(data_folder)} {}

  std::optional<std::vector<std::byte>> read(std::filesystem::path const&,
                                             std::uint64_t size_max) override;
  void write_atomic(std::filesystem::path const&, std::span<std::byte const>) override;
  std::vector<std::string> list(std::filesystem::path const&) override;
  void remove(std::filesystem::path const&) override;
  void create_folders(std::filesystem::path const&) override;

 private:
  std::filesystem::path folder_;
  system_io disk_;
};

// Makes the mirrored files of a mounted folder equal to the database's. Safe beside readers, and
// from any thread. When nothing changed it costs a connection, a few small queries and a stat of
// each file. Throws sql::error, std::system_error, storage_error.
void pull_files(std::filesystem::path const& folder);

// Commits those of the named files that exist and differ from the database's, for files that were
// not written through mirrored_io. The folder must be mounted with an epoch. Throws as pull_files.
void push_files(std::filesystem::path const& folder, std::vector<std::string> const& names);

}  // namespace chepiao::app
