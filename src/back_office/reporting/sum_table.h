#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <tuple>

#include "platform/db/sql.h"
#include "platform/db/values.h"

namespace chepiao {

// An INSERT of a row of `table` whose values are added to those of an existing row.
std::string adding_insert(std::string_view table,
                          std::size_t keys,
                          std::span<std::string_view const> value_columns);

// Buffered additions to a table that has key columns followed by integer sums.
template <std::size_t ValueCount, typename... Keys>
class sum_table {
 public:
  using values = std::array<std::int64_t, ValueCount>;

  sum_table(sql::connection& db,
            std::string_view table,
            std::array<std::string_view, ValueCount> const& value_columns)
      : insert_{db.prepare(adding_insert(table, sizeof...(Keys), value_columns))} {}

  void add(std::tuple<Keys...> const& key, values const& more) {
    auto& sums = pending_[key];
    for (auto i = std::size_t{0}; i < ValueCount; ++i) {
      sums[i] += more[i];
    }
  }

  void flush() {
    for (auto const& [key, sums] : pending_) {
      std::apply([this](auto const&... parts) { fill(insert_, parts...); }, key);
      auto position = static_cast<int>(sizeof...(Keys));
      for (auto const sum : sums) {
        insert_.bind(++position, sum);
      }
      insert_.run();
    }
    pending_.clear();
  }

 private:
  sql::statement insert_;
  std::map<std::tuple<Keys...>, values> pending_;
};

}  // namespace chepiao
