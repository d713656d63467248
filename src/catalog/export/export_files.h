#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace chepiao {

// One file of an export.
struct export_file {
  std::string name;  // without folders
  std::string text;  // UTF-8
};

using export_files = std::vector<export_file>;

// The files as a zip archive. The same files always give the same bytes.
std::string zip_archive(export_files const&);

// Writes a zip archive if the name ends in ".zip", else a folder, which must be absent or empty so
// that no other table is read with the export. Throws std::system_error.
void write_export(export_files const&, std::filesystem::path const& target);

}  // namespace chepiao
