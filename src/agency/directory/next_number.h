#pragma once

#include <cstdint>
#include <string_view>

#include "platform/db/sql.h"

namespace chepiao::offices {

// The next number for a kind of record in agency.db, from 1. The number of a deleted record is
// never reused. Call it within a transaction.
std::uint64_t next_number(sql::connection&, std::string_view kind);

}  // namespace chepiao::offices
