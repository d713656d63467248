#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/page_capture.h"
#include "platform/journal/journal.h"

namespace chepiao::app::offsite {

inline constexpr auto kChunkBytes = std::size_t{1} << 20U;

struct stored_file {
  std::uint64_t bytes = 0;
  std::vector<digest256> chunks{};

  friend bool operator==(stored_file const&, stored_file const&) = default;
};
// By path in the data folder.
using file_set = std::map<std::string, stored_file>;

// What a base, a change or a chunk of rows holds.
struct contents {
  std::optional<file_set> files{};  // all keys, settings and catalog files
  file_set snapshots{};             // databases and the archives
  std::vector<digest256> row_chunks{};
  std::map<std::string, sql::page_changes> databases{};
  std::map<std::string, std::vector<journal::row>> journals{};  // by path of journal.db
  // Of a change: the last row of the sales journal that its run shares with the runs before.
  std::optional<std::uint64_t> shared_row{};

  std::vector<digest256> chunks() const;  // all that it refers to
};

std::vector<std::byte> encode(contents const&);
// Throws corrupt_bytes, and storage_error for the format of a later release.
contents decode(std::span<std::byte const>);

}  // namespace chepiao::app::offsite
