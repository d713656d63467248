#pragma once

#include <string>
#include <string_view>

#include "platform/db/postgres_result.h"
#include "platform/db/sql.h"

// The mapping of PostgreSQL's errors to sql::error.

namespace chepiao::postgres {

// The SQLSTATE with which PREFIX.pass_fence rejects a writer of another epoch.
inline constexpr auto kDeposedState = std::string_view{"CP001"};

// Whether the failure ended the session.
bool is_fatal(result const& failure);

// The message and SQLSTATE, without any part that can quote a value.
std::string describe(result const& failure);

// An error with the nearest SQLite result code.
sql::error to_error(result const& failure, std::string_view statement);

// A message of libpq on one line.
std::string one_line(std::string_view message);

}  // namespace chepiao::postgres
