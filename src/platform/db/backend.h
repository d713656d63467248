#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "platform/db/sql.h"

// What a database must provide to stand behind sql::connection and sql::statement. The methods mean
// the same as theirs.

namespace chepiao::sql {

class statement_backend {
 public:
  statement_backend() = default;
  statement_backend(statement_backend const&) = delete;
  statement_backend& operator=(statement_backend const&) = delete;
  virtual ~statement_backend() = default;

  virtual void bind_integer(int position, std::int64_t) = 0;
  virtual void bind_text(int position, std::string_view, bool must_copy) = 0;
  virtual void bind_blob(int position, std::span<std::byte const>) = 0;
  virtual void bind_null(int position) = 0;

  virtual bool step() = 0;
  virtual void reset() = 0;

  virtual std::int64_t integer(int column) const = 0;
  virtual std::string_view text(int column) const = 0;
  virtual std::span<std::byte const> blob(int column) const = 0;
  virtual bool is_null(int column) const = 0;
};

class connection_backend {
 public:
  connection_backend() = default;
  connection_backend(connection_backend const&) = delete;
  connection_backend& operator=(connection_backend const&) = delete;
  virtual ~connection_backend() = default;

  virtual dialect speaks() const = 0;
  virtual void execute(std::string const& sql) = 0;
  virtual std::unique_ptr<statement_backend> prepare(std::string_view sql) = 0;
  virtual std::int64_t changes() const = 0;
  virtual sqlite3* raw() const { return nullptr; }
};

}  // namespace chepiao::sql
