#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "server/storage/file_table.h"

// Copying of loose files between a folder and the file table. Names are relative to the folder.
// Private keys are encrypted in the table, under the keys that the folder's identity.key opens.

namespace chepiao::app {

inline constexpr auto kKeyRingFile = "identity.keyring";

// Whether the file is primary data that belongs in the table.
bool is_mirrored(std::string_view name);
// Whether the operator writes the file, and the server only reads it.
bool is_operator_file(std::string_view name);
// "catalogue/N" for a file of catalog version N, else empty.
std::string_view version_folder_of(std::string_view name);

// The mirrored files that the folder holds, sorted.
std::vector<std::string> mirrored_files(std::filesystem::path const& folder);

// Writes nothing if the table has this content already.
void upload_file(file_table&,
                 std::filesystem::path const& folder,
                 std::string_view name,
                 std::span<std::byte const> content);
// The same with the folder's file. Does nothing if there is none.
void upload_file(file_table&, std::filesystem::path const& folder, std::string_view name);

// The content as the folder holds it. Throws storage_error.
std::vector<std::byte> file_content(file_table&,
                                    std::filesystem::path const& folder,
                                    file_entry const&);

// Digests of local files by inode, size and time of change, so that each is read only once.
using digest_cache = std::map<std::tuple<std::uint64_t, std::int64_t, std::int64_t>, digest256>;

// Makes the folder's mirrored files equal to the table's, in an order that is safe for readers.
// The caller holds a snapshot.
void download_files(file_table&, std::filesystem::path const& folder, digest_cache&);

}  // namespace chepiao::app
