#pragma once

#include "platform/db/sql.h"
#include "platform/journal/journal.h"

namespace chepiao::journal {

// The row in a query's columns book, seq, epoch, kind, records, at, durable_seq, prev, hash and
// payload. Throws corrupt_journal for a value that does not fit its field.
row row_of(sql::statement const& query);

}  // namespace chepiao::journal
