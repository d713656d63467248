#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

struct pg_result;

namespace chepiao::postgres {

// PostgreSQL's fixed identifiers of the types that the back end reads or sends.
enum class type_id : std::uint16_t {
  boolean = 16,
  bytea = 17,
  character = 18,
  name = 19,
  int8 = 20,
  int2 = 21,
  int4 = 23,
  text = 25,
  oid = 26,
  json = 114,
  float4 = 700,
  float8 = 701,
  bpchar = 1042,
  varchar = 1043,
  numeric = 1700,
  nothing = 2278,  // void
};

// The server's answer to one command, in binary format. Values convert as they do in SQLite. An
// empty result has no rows, and a cell that does not exist is NULL.
class result {
 public:
  result() = default;
  explicit result(pg_result* owned) : handle_{owned} {}

  pg_result* get() const { return handle_.get(); }
  bool has_failed() const;
  bool is_ok() const;  // false also for a command that was skipped after a failure
  std::string_view sqlstate() const;
  std::string_view command_tag() const;
  std::int64_t affected_rows() const;

  int rows() const;
  bool is_null(int row, int column) const;
  // These throw sql::error for a type that is not in type_id.
  std::int64_t integer(int row, int column) const;
  // A number, or a text that was escaped, is converted into `buffer`.
  std::string_view bytes(int row, int column, std::string& buffer) const;

 private:
  struct deleter {
    void operator()(pg_result*) const;
  };

  std::string_view cell(int row, int column) const;
  type_id type_of(int column) const;

  std::unique_ptr<pg_result, deleter> handle_;
};

}  // namespace chepiao::postgres
