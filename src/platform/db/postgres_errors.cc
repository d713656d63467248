#include "platform/db/postgres_errors.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <libpq-fe.h>
#include <sqlite3.h>

namespace chepiao::postgres {
namespace {

struct code_mapping {
  std::string_view sqlstate;  // or its class; the first match counts
  int code;
};

// Nothing maps to SQLITE_CORRUPT, which callers answer by replacing a file.
constexpr auto kCodeMappings = std::to_array<code_mapping>({
    {"23502", SQLITE_CONSTRAINT_NOTNULL},
    {"23503", SQLITE_CONSTRAINT_FOREIGNKEY},
    {"23505", SQLITE_CONSTRAINT_UNIQUE},
    {"23514", SQLITE_CONSTRAINT_CHECK},
    {"23", SQLITE_CONSTRAINT},
    {"22", SQLITE_MISMATCH},
    {"25006", SQLITE_READONLY},
    {"40", SQLITE_BUSY},
    {"42501", SQLITE_PERM},
    {"53100", SQLITE_FULL},
    {"53", SQLITE_NOMEM},
    {"54", SQLITE_TOOBIG},
    {"55P03", SQLITE_BUSY},
    {"57014", SQLITE_INTERRUPT},
    {"58", SQLITE_IOERR},
    {"XX", SQLITE_IOERR},
});

std::string_view error_field(result const& failure, int field) {
  auto const* text = PQresultErrorField(failure.get(), field);
  return text != nullptr ? text : "";
}

}  // namespace

bool is_fatal(result const& failure) {
  // An error that libpq made itself has no SQLSTATE.
  return failure.sqlstate().empty() || failure.sqlstate().starts_with("08") ||
         error_field(failure, PG_DIAG_SEVERITY_NONLOCALIZED) != "ERROR";
}

std::string describe(result const& failure) {
  auto const state = failure.sqlstate();
  if (state.empty()) {
    return one_line(PQresultErrorMessage(failure.get()));
  }
  // Only data exceptions quote the value in their primary message; the others do so in the detail.
  auto const message =
      state.starts_with("22") ? "invalid value" : error_field(failure, PG_DIAG_MESSAGE_PRIMARY);
  return fmt::format("{} (SQLSTATE {})", message, state);
}

sql::error to_error(result const& failure, std::string_view statement) {
  auto const* const mapping = std::ranges::find_if(
      kCodeMappings, [&](auto const& m) { return failure.sqlstate().starts_with(m.sqlstate); });
  return {mapping != kCodeMappings.end() ? mapping->code : SQLITE_ERROR,
          fmt::format("{}: {}", statement, describe(failure))};
}

std::string one_line(std::string_view message) {
  auto line = std::string{message.substr(0, message.find_last_not_of('\n') + 1)};
  std::erase(line, '\t');
  std::ranges::replace(line, '\n', ' ');
  return line;
}

}  // namespace chepiao::postgres
