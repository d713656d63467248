#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "platform/journal/archive_file.h"
#include "platform/journal/journal.h"

// The segments of an archive: files with a range of journal rows each. The format is in
// docs/reference/journal-format.md.

namespace chepiao::journal {

struct row_range {
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  friend auto operator<=>(row_range const&, row_range const&) = default;
};

// What a segment's name says.
struct segment : row_range {
  std::string name;  // relative to the archive

  bool ends_with(digest256 const& hash) const;
};

// The segments that an archive had when this was constructed, and those written through it. They
// may overlap after a takeover. Methods throw std::system_error.
class segment_folder {
 public:
  explicit segment_folder(std::filesystem::path archive);  // empty: there is none

  std::span<segment const> all() const { return segments_; }  // by first row
  std::optional<segment> holding(std::uint64_t seq) const;
  // The parts of the range that no segment holds.
  std::vector<row_range> gaps_in(row_range) const;
  // Names the file that should hold these rows.
  std::string describe_gap(row_range) const;

  // The rows from `seq` to the end of its block. Throws corrupt_journal, which names the file.
  std::vector<row> rows_from(segment const&, std::uint64_t seq) const;
  // Reads all of a segment, checks its chain, and returns the hash before its first row. Throws
  // likewise.
  digest256 check(segment const&) const;

  // Writes the rows from `range.first` on, as many as fit a segment, and reads them back.
  segment write(log&, row_range range);
  void remove(segment const&);
  // Adds another archive's segment. False if it is missing or damaged there.
  bool copy(archive_copy const&, segment const&);

 private:
  void add(segment const&);

  std::filesystem::path archive_;
  std::vector<segment> segments_;
};

}  // namespace chepiao::journal
