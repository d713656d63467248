#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <span>
#include <string>

#include "platform/db/postgres.h"

// The mapping of a data folder's stores to PostgreSQL. Code names a store by its file; while the
// folder is mounted, open_database, open_reader and open_journal connect to its schema instead.

namespace chepiao::postgres {

struct mount_options {
  database where;
  std::optional<std::uint64_t> epoch = {};  // nothing: stores can only be read
  on_doubt doubt = on_doubt::throw_error;
};

// Process-wide, and in force until it is destroyed. A folder has one at a time.
class mount {
 public:
  // The stores outlive it.
  mount(std::filesystem::path const& data_folder, std::span<store_name const>, mount_options);
  ~mount();
  mount(mount const&) = delete;
  mount& operator=(mount const&) = delete;

 private:
  std::filesystem::path folder_;
};

struct mounted_store {
  mount_options options;
  std::string name;
  std::string schema;
};

// Nothing if the file is an ordinary one.
std::optional<mounted_store> find_store(std::filesystem::path const& file);
// Nothing if the folder is not mounted.
std::optional<mount_options> find_mount(std::filesystem::path const& data_folder);

// A fenced connection. Throws std::logic_error if the mount has no epoch.
sql::connection connect_writer(mounted_store const&);
sql::connection connect_reader(mounted_store const&);

}  // namespace chepiao::postgres
