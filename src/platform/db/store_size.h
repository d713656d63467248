#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

namespace chepiao {

// The space that a store takes, in bytes.
struct store_size {
  std::int64_t total = 0;                      // on SQLite, with free pages and the log
  std::map<std::string, std::int64_t> tables;  // each with its indexes
};

// The size of a SQLite file with its log, which is not opened; 0 if there is none.
std::int64_t database_file_bytes(std::filesystem::path const&);

// Measures a SQLite file or, in a mounted folder, the store's schema, on a connection of its own.
// SQLite keeps no sizes, so a table or index is read up to `pages_max` pages, and the rest of the
// file is divided among the larger ones by estimate. Throws sql::error.
store_size measure_store(std::filesystem::path const&, std::int64_t pages_max = 1024);

}  // namespace chepiao
