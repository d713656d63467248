#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"

namespace chepiao::app {

struct file_entry {
  std::string name;  // relative to the data folder
  digest256 digest{};
  std::uint64_t size = 0;
};

// The tables PREFIX.files and PREFIX.file_chunks. Content is stored once per SHA-256 digest, so
// catalog versions share their unchanged files. Changes need the caller's transaction, under the
// fence "files". Methods throw sql::error.
class file_table {
 public:
  // The connection's search path must be the prefix.
  explicit file_table(sql::connection& db) : db_{db} {}

  void create_if_missing();

  std::vector<file_entry> list();  // by name
  std::optional<file_entry> find(std::string_view name);
  // Throws storage_error if the content does not match its digest.
  std::vector<std::byte> read(file_entry const&);

  void put(std::string_view name, std::span<std::byte const>);
  void remove(std::string_view name);
  void remove_folder(std::string_view name);

 private:
  void release(digest256 const&);

  sql::connection& db_;
};

}  // namespace chepiao::app
