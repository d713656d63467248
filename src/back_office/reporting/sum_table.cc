#include "back_office/reporting/sum_table.h"

#include <vector>

#include <fmt/format.h>

namespace chepiao {

std::string adding_insert(std::string_view table,
                          std::size_t keys,
                          std::span<std::string_view const> value_columns) {
  auto const parameters = std::vector<std::string_view>(keys + value_columns.size(), "?");
  auto additions = std::vector<std::string>{};
  additions.reserve(value_columns.size());
  for (auto const column : value_columns) {
    additions.push_back(fmt::format("{0} = {0} + excluded.{0}", column));
  }
  return fmt::format("INSERT INTO {} VALUES ({}) ON CONFLICT DO UPDATE SET {}", table,
                     fmt::join(parameters, ", "), fmt::join(additions, ", "));
}

}  // namespace chepiao
