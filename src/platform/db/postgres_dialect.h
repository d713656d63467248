#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// The translation of the portable SQL subset (docs/internals/sql.md) to PostgreSQL. Anything that
// it does not know passes unchanged.

namespace chepiao::postgres {

enum class statement_kind : std::uint8_t {
  read,
  write,
  schema_change,
  begin_write,     // BEGIN IMMEDIATE
  begin_snapshot,  // a plain BEGIN
  commit,
  rollback,
  control,  // SET and savepoints: they must not run inside a savepoint of the back end
  ignored,  // a pragma that tunes SQLite
};

struct translated_statement {
  // Text, then a parameter (numbered from 1) unless that is 0.
  struct piece {
    std::string text;
    std::size_t parameter = 0;
  };

  statement_kind kind = statement_kind::read;
  std::vector<piece> pieces;
  std::size_t parameter_count = 0;
  // For INSERT OR REPLACE: the table, and the piece after which its ON CONFLICT clause belongs.
  // The clause depends on the catalog.
  std::string replaced_table;
  std::size_t conflict_piece = 0;

  // The SQL text. A parameter flagged in `is_null` becomes the literal NULL, because PostgreSQL
  // cannot infer the type of a parameter in `$1 IS NULL`.
  std::string text(std::vector<bool> const& is_null = {}) const;
};

// One entry for each statement. Throws sql::error for a pragma that has no equivalent.
std::vector<translated_statement> translate(std::string_view sql);

}  // namespace chepiao::postgres
