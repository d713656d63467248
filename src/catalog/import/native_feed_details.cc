#include "catalog/import/native_feed_details.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "catalog/feed/cell_text.h"
#include "catalog/feed/cell_values.h"
#include "platform/text/scan.h"

namespace chepiao {

void read_native_routes(table_folder const& folder, timetable_builder& builder) {
  auto const table = folder.open_optional(
      "routes.csv", {.required = {"route_id", "type"},
                     .optional = {"short_name", "long_name", "agency_id", "agency_name",
                                  "agency_url", "line_id", "carrier_id"}});
  if (!table) {
    return;
  }
  auto const text = [&](std::string_view column) { return std::string{(*table)[column]}; };
  for (auto row = table->next(); row != table_row::end; row = table->next()) {
    auto const type = parse_whole(text("type")).value_or(-1);
    if (row == table_row::malformed) {
      table->reject("malformed_row", table->rows().problem());
    } else if (text("route_id").empty()) {
      table->reject("field_missing", "route_id is empty");
    } else if (type < 0 || type >= 1800) {
      table->reject("bad_route_type", value_problem("type", text("type"), "is not a route type"));
    } else {
      builder.add_route({text("route_id"), text("short_name"), text("long_name"),
                         static_cast<std::int32_t>(type), text("agency_id"), text("agency_name"),
                         text("agency_url"), text("line_id"), text("carrier_id")});
    }
  }
}

std::map<std::string, std::string> named_items(std::string_view cell) {
  auto out = std::map<std::string, std::string>{};
  for (auto const& item : list_items(cell)) {
    if (auto const sign = item.rfind('='); sign != std::string::npos) {
      out.emplace(item.substr(0, sign), item.substr(sign + 1));
    }
  }
  return out;
}

std::string named_items_cell(std::map<std::string, std::string> const& named) {
  auto items = std::vector<std::string>{};
  for (auto const& [name, value] : named) {
    items.push_back(fmt::format("{}={}", name, value));
  }
  return list_cell(items);
}

stop_numbering stop_numbers_in(std::string_view cell) {
  auto out = stop_numbering{};
  for (auto const& [key, numbers] : named_items(cell)) {
    for (auto rest = std::string_view{numbers}; !rest.empty();) {
      out[key].push_back(parse_integer<std::uint32_t>(take_field(rest, ' ')).value_or(0));
    }
  }
  return out;
}

std::string stop_numbers_cell(stop_numbering const& numbering) {
  auto named = std::map<std::string, std::string>{};
  for (auto const& [key, numbers] : numbering) {
    named.emplace(key, fmt::format("{}", fmt::join(numbers, " ")));
  }
  return named_items_cell(named);
}

}  // namespace chepiao
