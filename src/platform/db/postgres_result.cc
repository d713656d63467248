#include "platform/db/postgres_result.h"

#include <bit>
#include <charconv>
#include <cmath>
#include <cstddef>
#include <limits>

#include <fmt/format.h>
#include <libpq-fe.h>
#include <sqlite3.h>

#include "platform/db/postgres_text.h"
#include "platform/db/sql.h"

namespace chepiao::postgres {
namespace {

std::uint64_t from_big_endian(std::string_view bytes) {
  auto value = std::uint64_t{0};
  for (auto const byte : bytes) {
    value = (value << 8U) | static_cast<unsigned char>(byte);
  }
  return value;
}

std::int64_t leading_integer(std::string_view text) {
  auto value = std::int64_t{0};
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

[[noreturn]] void fail_overflow() {
  throw sql::error{SQLITE_ERROR, "integer overflow"};
}

std::int64_t whole_part(double value) {
  if (!(std::abs(value) < 0x1p63)) {
    fail_overflow();
  }
  return static_cast<std::int64_t>(value);
}

// A numeric is a list of 16-bit fields: digit count, weight, sign, scale, and digits of base 10000.
std::int64_t whole_part_of_numeric(std::string_view bytes) {
  constexpr auto kNegative = 0x4000;
  auto const field = [&](int i) {
    return static_cast<std::int16_t>(
        from_big_endian(bytes.substr(static_cast<std::size_t>(i) * 2, 2)));
  };
  auto const sign = field(2) == kNegative ? -1 : 1;
  auto value = std::int64_t{0};
  for (auto i = 0; i <= field(1); ++i) {
    auto const digit = i < field(0) ? sign * field(4 + i) : 0;
    if (__builtin_mul_overflow(value, 10'000, &value) ||
        __builtin_add_overflow(value, digit, &value)) {
      fail_overflow();
    }
  }
  return value;
}

double real_of(type_id type, std::string_view bytes) {
  auto const bits = from_big_endian(bytes);
  return type == type_id::float8
             ? std::bit_cast<double>(bits)
             : static_cast<double>(std::bit_cast<float>(static_cast<std::uint32_t>(bits)));
}

bool is_stored_as_bytes(type_id type) {
  return type == type_id::bytea || type == type_id::text || type == type_id::name ||
         type == type_id::character || type == type_id::json || type == type_id::bpchar ||
         type == type_id::varchar || type == type_id::nothing;
}

}  // namespace

void result::deleter::operator()(pg_result* handle) const {
  PQclear(handle);
}

bool result::has_failed() const {
  return !is_ok() && PQresultStatus(get()) != PGRES_PIPELINE_ABORTED;
}

bool result::is_ok() const {
  auto const status = PQresultStatus(get());
  return status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK;
}

std::string_view result::sqlstate() const {
  auto const* state = PQresultErrorField(get(), PG_DIAG_SQLSTATE);
  return state != nullptr ? state : "";
}

std::string_view result::command_tag() const {
  return handle_ ? PQcmdStatus(get()) : "";
}

std::int64_t result::affected_rows() const {
  return leading_integer(PQcmdTuples(get()));
}

int result::rows() const {
  return PQntuples(get());
}

bool result::is_null(int row, int column) const {
  return row < 0 || row >= rows() || column < 0 || column >= PQnfields(get()) ||
         PQgetisnull(get(), row, column) != 0;
}

std::string_view result::cell(int row, int column) const {
  return {PQgetvalue(get(), row, column),
          static_cast<std::size_t>(PQgetlength(get(), row, column))};
}

type_id result::type_of(int column) const {
  auto const oid = PQftype(get(), column);
  return oid <= std::numeric_limits<std::uint16_t>::max() ? static_cast<type_id>(oid) : type_id{};
}

std::int64_t result::integer(int row, int column) const {
  if (is_null(row, column)) {
    return 0;
  }
  auto const value = cell(row, column);
  switch (auto const type = type_of(column)) {
    case type_id::boolean:
    case type_id::oid:
    case type_id::int8:
      return static_cast<std::int64_t>(from_big_endian(value));
    case type_id::int4:
      return static_cast<std::int32_t>(from_big_endian(value));
    case type_id::int2:
      return static_cast<std::int16_t>(from_big_endian(value));
    case type_id::numeric:
      return whole_part_of_numeric(value);
    case type_id::float4:
    case type_id::float8:
      return whole_part(real_of(type, value));
    default:
      if (!is_stored_as_bytes(type)) {
        throw sql::error{SQLITE_MISMATCH,
                         fmt::format("column {} has the type {}; cast it to text",
                                     PQfname(get(), column), PQftype(get(), column))};
      }
      return leading_integer(value);
  }
}

std::string_view result::bytes(int row, int column, std::string& buffer) const {
  if (is_null(row, column)) {
    return {};
  }
  auto const type = type_of(column);
  if (is_stored_as_bytes(type)) {
    auto const value = cell(row, column);
    auto original = type == type_id::text ? unescape_text(value) : std::nullopt;
    return original ? buffer.assign(*original) : value;
  }
  buffer = type == type_id::float4 || type == type_id::float8
               ? fmt::to_string(real_of(type, cell(row, column)))
               : fmt::to_string(integer(row, column));
  return buffer;
}

}  // namespace chepiao::postgres
