#pragma once

#include <cstdint>
#include <filesystem>

#include "platform/db/sql.h"
#include "platform/db/store_definition.h"

namespace chepiao::bureau {

store_definition tasks_store();

// DIR/bureau.db has two kinds of tables. Kept ones hold what the journal does not: papers,
// callbacks, inboxes, schedules. The books follow from the journal and can be made anew at any
// time.
//
// Opens or creates the file; the books are emptied when they are of another release or when
// `rebuilds_books`. Throws unusable_database, sql::error.
sql::connection open_bureau(std::filesystem::path const& file, bool rebuilds_books);

// Copies the file as it is at this moment while others go on writing it. Returns the last row of
// the journal that the copy knows of, 0 for none: to what came later it has no papers. Throws
// sql::error.
std::uint64_t copy_bureau(std::filesystem::path const& file, std::filesystem::path const& target);

}  // namespace chepiao::bureau
