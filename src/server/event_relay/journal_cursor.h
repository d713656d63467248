#pragma once

#include <cstdint>

#include "back_office/reporting/reporting_store.h"
#include "server/event_relay/cursor_store.h"

// Placement of a cursor in the journal. Both functions block, and throw what the source throws.

namespace chepiao::event_stream {

// The cursor that has delivered the rows up to `seq`, which must exist or be 0.
cursor cursor_at(journal_source const&, std::uint64_t seq);

// `stored` if the journal still has that row. After a restore, the last row that the two histories
// are known to share; for another journal, its start.
cursor resume_point(journal_source const&, cursor const& stored);

}  // namespace chepiao::event_stream
