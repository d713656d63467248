#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

// The folder id in the header of a SQLite file (PRAGMA application_id). Use these only on files
// that this process does not have open: closing a file drops the process's locks on it.

namespace chepiao::app {

struct database_header {
  std::int32_t stamp = 0;  // 0: none
  bool is_blank = false;   // no schema, and no WAL that could hold one
};

// Reads the bytes directly, because SQLite would apply or delete a WAL that belongs to the file
// that was there before. Nothing if the file is absent or not a database. Throws std::system_error.
std::optional<database_header> read_header(std::filesystem::path const&);

// Creates the file if needed. Durable, and visible to read_header, when it returns. Throws
// sql::error, std::runtime_error.
void stamp_database(std::filesystem::path const&, std::int32_t folder_id);

// False for an absent or zero-length file.
bool has_bytes(std::filesystem::path const&);

}  // namespace chepiao::app
