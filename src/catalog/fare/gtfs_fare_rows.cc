#include <algorithm>
#include <cstdlib>

#include <fmt/format.h>

#include "catalog/fare/gtfs_fare_tables.h"
#include "catalog/import/gtfs_schema.h"
#include "catalog/import/gtfs_value.h"
#include "platform/base/currency_digits.h"
#include "platform/text/nearest_name.h"

// What the readers of Fares v1 and v2 do alike.

namespace chepiao {

cell_value<minor_units> parse_gtfs_price(std::string_view text, currency money, comma_use commas) {
  constexpr auto kAmountMax = std::int64_t{999'999'999'999};
  auto const amount = parse_scaled(text, minor_digits(money), commas);
  if (!amount) {
    return std::unexpected{amount.error()};
  }
  if (std::abs(*amount) > kAmountMax) {
    return std::unexpected{std::string_view{"is too large"}};
  }
  return minor_units{*amount};
}

std::optional<gtfs_price> read_gtfs_price(gtfs_table& table,
                                          gtfs_price_columns const& at,
                                          gtfs_fare_job const& job) {
  if (!table.has_id(at.id)) {
    return std::nullopt;
  }
  auto const* const use = job.map.fare(table[at.id]);
  if (use != nullptr && use->used == gtfs_fare_map::entry::use::left_out) {
    table.ignore("not_sold", table.problem(at.id, "is left out by the fare map"));
    return std::nullopt;
  }
  auto const money = job.schedule.money;
  if (!table[at.money].empty()) {
    auto const named = parse_gtfs_currency(table[at.money]);
    if (!named) {
      table.reject("bad_currency", table.problem(at.money, "is not a code such as EUR"));
      return std::nullopt;
    }
    if (*named != money) {
      table.reject(
          "foreign_currency",
          table.problem(at.money, fmt::format("is not the timetable's, {}", money.text())));
      return std::nullopt;
    }
  }
  auto const amount = parse_gtfs_price(table[at.amount], money, table.reader().commas());
  if (!amount) {
    table.reject("bad_price", table.problem(at.amount, amount.error()));
    return std::nullopt;
  }
  auto price = gtfs_price{.passenger = {}, .place_class = {}, .amount = *amount};
  if (use == nullptr) {
    return price;
  }
  price.passenger = use->passenger;
  if (use->place_class.empty()) {
    return price;
  }
  price.place_class = job.schedule.class_by_code(use->place_class);
  if (!price.place_class) {
    auto codes = std::vector<std::string_view>{};
    for (auto const& each : job.schedule.place_classes) {
      codes.push_back(each.code);
    }
    table.reject("unknown_class",
                 fmt::format("no train has the fare map's class \"{}\"{}", use->place_class,
                             did_you_mean(use->place_class, codes)));
    return std::nullopt;
  }
  return price;
}

void require_known_conditions(gtfs_table const& rows, std::string_view table) {
  auto const known = gtfs_columns(table);
  auto absent = known.optional;
  std::erase_if(absent, [&](std::string_view name) { return rows.optional(name).has_value(); });
  for (auto const& name : rows.reader().header()) {
    if (name.empty() || std::ranges::find(known.required, name) != known.required.end() ||
        std::ranges::find(known.optional, name) != known.optional.end()) {
      continue;
    }
    auto meant = nearest_name(name, absent);
    if (auto const id = name + "_id"; !meant && std::ranges::find(absent, id) != absent.end()) {
      meant = id;
    }
    if (meant || absent.size() == known.optional.size()) {
      throw unusable_feed{"unreadable_fares",
                          fmt::format("{}: the column \"{}\" is not known{}", rows.location(), name,
                                      meant ? fmt::format("; did you mean \"{}\"?", *meant) : "")};
    }
  }
}

}  // namespace chepiao
