#pragma once

#include <cstdint>

#include "agency/tasks/page.h"
#include "agency/tasks/task_row.h"
#include "platform/db/sql.h"

// Query planner of the task list. SQLite has no statistics here, and could not tell a user with ten
// tasks from one with a million if it had, so the index is chosen by counting. PostgreSQL has
// statistics and chooses by itself.

namespace chepiao::bureau {

// An index that has fewer entries than this for a filter is as good as any other.
constexpr auto kFewIndexEntries = std::uint64_t{10'000};

// Newest first.
page<task_row> query_tasks(sql::connection&,
                           task_filter,
                           page_place,
                           std::uint64_t few_entries = kFewIndexEntries);

}  // namespace chepiao::bureau
