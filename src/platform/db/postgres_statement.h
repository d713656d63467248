#pragma once

#include <memory>
#include <string>

#include "platform/db/backend.h"
#include "platform/db/postgres_dialect.h"

namespace chepiao::postgres {

class postgres_connection;

// A statement on PostgreSQL. It keeps its bound values, and fetches all rows at the first step.
std::unique_ptr<sql::statement_backend> make_statement(postgres_connection&,
                                                       std::string source,
                                                       std::shared_ptr<translated_statement const>);

}  // namespace chepiao::postgres
