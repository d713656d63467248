#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <span>
#include <vector>

// What the files of an archive have in common: they are compressed, and never change.

namespace chepiao::journal {

// A Zstandard frame with a checksum.
std::vector<std::byte> compress_frame(std::span<std::byte const>);
// Throws corrupt_bytes.
std::vector<std::byte> decompress_frame(std::span<std::byte const>);

// Durable when it returns, with the folders that it creates. Throws std::system_error.
void write_archive_file(std::filesystem::path const&, std::span<std::byte const>);

struct archive_copy {
  std::filesystem::path from;
  std::filesystem::path to;
  std::filesystem::path earlier{};  // an earlier copy of `from`, to share files with; may be empty
};

// Copies one file, unless the target has it or can link to the earlier copy's. A new copy is kept
// only if `is_intact` then accepts it. False: the file is missing or damaged. Links are durable
// after posix::sync_folder. Throws std::system_error.
bool copy_archive_file(archive_copy const&,
                       std::filesystem::path const& name,
                       std::function<bool()> const& is_intact);

}  // namespace chepiao::journal
