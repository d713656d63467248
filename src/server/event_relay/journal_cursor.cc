#include "server/event_relay/journal_cursor.h"

#include <algorithm>

namespace chepiao::event_stream {
namespace {

journal::position position_at(journal_source const& source, std::uint64_t seq) {
  auto const rows = source.read(seq - 1, 1);
  if (rows.empty() || rows.front().seq != seq) {
    throw journal::corrupt_journal{seq, "it is missing"};
  }
  return journal::position_of(rows.front());
}

}  // namespace

cursor cursor_at(journal_source const& source, std::uint64_t seq) {
  if (seq == 0) {
    return {};
  }
  return {.delivered = position_at(source, seq), .first_row = position_at(source, 1).hash};
}

cursor resume_point(journal_source const& source, cursor const& stored) {
  auto const& last = stored.delivered;
  auto const end = source.end();
  if (last.seq == 0 || end == 0 || position_at(source, 1).hash != stored.first_row) {
    return {};
  }
  if (last.seq <= end && position_at(source, last.seq).hash == last.hash) {
    return stored;
  }
  // Rows that were written after the restore are later than the lost row. Time and epoch never
  // fall, so a binary search finds the last row before them.
  auto shared = std::uint64_t{0};
  for (auto above = std::min(end, last.seq) + 1; shared + 1 < above;) {
    auto const middle = shared + (above - shared) / 2;
    auto const row = position_at(source, middle);
    (row.at < last.at && row.epoch <= last.epoch ? shared : above) = middle;
  }
  return cursor_at(source, shared);
}

}  // namespace chepiao::event_stream
