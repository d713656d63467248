#include <algorithm>
#include <array>
#include <cstdlib>

#include <fmt/format.h>

#include "catalog/fare/gtfs_fare_tables.h"
#include "catalog/import/gtfs_schema.h"
#include "catalog/import/gtfs_value.h"
#include "platform/base/currency_digits.h"
#include "platform/text/ascii.h"
#include "platform/text/nearest_name.h"

// What the readers of Fares v1 and v2 do alike.

namespace chepiao {
namespace {

bool may_name_an_end(std::string_view column) {
  auto const name = lower_case(column);
  return name == "to" || name.starts_with("to_") ||
         std::ranges::any_of(std::array{"from", "origin", "dest", "zone", "area"},
                             [&](char const* word) { return name.contains(word); });
}

}  // namespace

cell_value<minor_units> parse_gtfs_price(std::string_view text, currency money, comma_use commas) {
  constexpr auto kAmountMax = std::int64_t{999'999'999'999};
  // Files with decimal commas come from spreadsheets, which write 2000 as "2.000" or "2,000".
  auto const mark = text.find_first_of(".,");
  if (commas == comma_use::decimal && minor_digits(money) < 3 && mark != std::string_view::npos &&
      mark == text.find_last_of(".,") && mark + 4 == text.size() && !text.starts_with('0')) {
    return std::unexpected{
        std::string_view{"may have thousands or decimals; write it as 2000 or 2.00"}};
  }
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
  price.id = table[at.id];
  if (use == nullptr) {
    return price;
  }
  price.passenger = use->passenger;
  price.category = use->category;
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
                 fmt::format("no service has the fare map's class \"{}\"{}", use->place_class,
                             did_you_mean(use->place_class, codes)));
    return std::nullopt;
  }
  return price;
}

unknown_conditions::unknown_conditions(gtfs_table const& rows, std::string_view table)
    : rows_{rows} {
  auto const known = gtfs_columns(table);
  auto absent = known.optional;
  std::erase_if(absent, [&](std::string_view name) { return rows.optional(name).has_value(); });
  auto const lacks_an_end = std::ranges::any_of(absent, [](std::string_view name) {
    return name == "origin_id" || name == "destination_id" || name.ends_with("_area_id");
  });
  auto const& header = rows.reader().header();
  for (auto column = std::size_t{0}; column < header.size(); ++column) {
    auto const& name = header[column];
    if (name.empty() || std::ranges::find(known.required, name) != known.required.end() ||
        std::ranges::find(known.optional, name) != known.optional.end()) {
      continue;
    }
    auto meant = nearest_name(name, absent);
    if (auto const id = name + "_id"; !meant && std::ranges::find(absent, id) != absent.end()) {
      meant = id;
    }
    if (meant || absent.size() == known.optional.size() ||
        (lacks_an_end && may_name_an_end(name))) {
      suspects_.emplace_back(column, meant ? fmt::format("; did you mean \"{}\"?", *meant) : "");
    }
  }
}

void unknown_conditions::refuse_if_filled() const {
  for (auto const& [column, hint] : suspects_) {
    if (!rows_[column].empty()) {
      throw unusable_feed{"unreadable_fares",
                          fmt::format("{}: unknown column \"{}\"{}", rows_.location(),
                                      rows_.reader().header()[column], hint)};
    }
  }
}

}  // namespace chepiao
