#pragma once

#include <cstddef>
#include <iterator>
#include <string>
#include <string_view>

#include "platform/db/sql.h"
#include "platform/db/values.h"

namespace chepiao::sql {

// An INSERT for many rows. It writes up to 32 with one statement, which opens the table and its
// indexes once for all of them. Throws error.
class bulk_insert {
 public:
  // `head` is the statement up to VALUES. On SQLite, give it a conflict clause other than ABORT: a
  // statement that may abort first copies every page that it changes.
  bulk_insert(connection& db, std::string_view head, int columns)
      : one_{db.prepare(text(head, columns, 1))},
        many_{db.prepare(text(head, columns, kRowsPerStatement))} {}

  // Calls `describe(row, values)` for each row in order, which calls `values` with its columns.
  // Blobs are not copied, so they must be part of `rows` or outlive this call.
  template <typename Rows, typename Describe>
  void run(Rows const& rows, Describe const& describe) {
    auto next = std::begin(rows);
    for (auto left = std::ssize(rows); left > 0;) {
      auto const count = left >= kRowsPerStatement ? kRowsPerStatement : 1;
      auto& insert = count == 1 ? one_ : many_;
      auto position = 0;
      for (auto i = 0; i < count; ++i, ++next) {
        describe(*next,
                 [&](auto const&... value) { (bind_value(insert, ++position, value), ...); });
      }
      insert.run();
      left -= count;
    }
  }

 private:
  static constexpr auto kRowsPerStatement = 32;

  static std::string text(std::string_view head, int columns, int rows) {
    auto out = std::string{head} + " VALUES ";
    for (auto row = 0; row < rows; ++row) {
      out += row == 0 ? "(?" : ", (?";
      for (auto column = 1; column < columns; ++column) {
        out += ", ?";
      }
      out += ')';
    }
    return out;
  }

  statement one_;
  statement many_;
};

}  // namespace chepiao::sql
