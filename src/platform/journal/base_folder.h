#pragma once

#include <cstddef>
#include <cstdint>
#include <exception>
#include <filesystem>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/journal/archive_file.h"
#include "platform/journal/journal.h"

// The bases of an archive. A base holds files that were derived from the journal, so that nobody
// has to derive them from its first row. Files are stored in chunks that are named by their hash,
// so bases and their copies share what did not change.

namespace chepiao::journal {

inline constexpr auto kBaseChunkBytes = std::size_t{4} << 20U;

struct base_file {
  std::string name;
  std::uint64_t bytes = 0;
  std::vector<digest256> chunks{};
};

struct base {
  std::uint64_t seq = 0;  // no file depends on a later row
  digest256 hash{};
  instant made_at{};
  std::vector<base_file> files{};

  // The first whose name begins so; null if there is none.
  base_file const* file(std::string_view prefix) const;
};

// Methods throw std::system_error, and corrupt_bytes, which names a missing or damaged file.
class base_folder {
 public:
  explicit base_folder(std::filesystem::path archive) : archive_{std::move(archive)} {}

  bool is_empty() const;
  // The readable bases of this journal up to row `last`, newest first. Adds a line to `problems`
  // for each that cannot be read.
  std::vector<base> bases_of(log&,
                             std::uint64_t last,
                             std::vector<std::string>* problems = nullptr) const;
  // Such a line.
  std::string describe(base const&, std::exception const& why) const;

  std::vector<std::byte> read_chunk(digest256 const&) const;
  void read(base_file const&, std::function<void(std::span<std::byte const>)> const& sink) const;
  // Reads no chunk.
  void require_chunks(base const&) const;

  // Writes the chunks that are missing or damaged, and reads them back. Calls `may_stop` for each.
  base_file store(std::string name,
                  std::span<std::byte const>,
                  std::function<void()> const& may_stop) const;
  // Makes a base of stored files visible.
  void publish(base const&) const;
  // Deletes all other bases, and the chunks that only they use.
  void keep_only(std::span<base const>) const;
  // Adds another archive's base. False if one of its chunks is missing or damaged there.
  bool copy(archive_copy const&, base const&) const;

 private:
  std::filesystem::path path_of(base const&) const;
  bool has_intact_chunk(digest256 const&) const;

  std::filesystem::path archive_;
};

}  // namespace chepiao::journal
