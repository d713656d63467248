#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "platform/journal/archived_log.h"

// The moving of rows from a journal's table to its archive, while the journal is written. Functions
// throw corrupt_journal, std::system_error and what the table throws.

namespace chepiao::journal {

// Called between the steps of long work, which it ends by throwing.
using interruption_point = std::function<void()>;

// The first of the newest segments that are not of this journal. Such an archive is another
// installation's, or is left from before the journal was taken back to an earlier row.
std::optional<segment> first_foreign_segment(archived_log&, segment_folder const&);

// Names each range of pruned rows that the archive lacks. Reads no segment.
std::vector<std::string> missing_segments(archived_log&);
// Names each segment up to the journal's end that is damaged. Reads all of them.
std::vector<std::string> damaged_segments(archived_log&);

// Writes segments for the table's rows that have none. Returns the number of those rows.
std::uint64_t archive_rows(archived_log&, interruption_point const&);

// Deletes the table's rows up to `last`, in whole segments, each of which is read and compared with
// the table first. One that fails is written again. Returns the number of rows deleted.
std::uint64_t prune_rows(archived_log&, std::uint64_t last, interruption_point const&);

}  // namespace chepiao::journal
