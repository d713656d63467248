#include "catalog/fare/fare_table_row.h"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/fare/fare_names.h"
#include "catalog/feed/finding_text.h"
#include "catalog/import/native_values.h"
#include "catalog/timetable/known_names.h"
#include "platform/base/currency_digits.h"
#include "platform/text/ascii.h"
#include "platform/text/nearest_name.h"

namespace chepiao {
namespace {

constexpr auto kFareNumberMax = std::int64_t{1'000'000'000};

// An absent column matches everything, so a misspelt one would widen every price.
void refuse_misspelt_columns(table_reader const& rows, table_columns const& columns) {
  auto absent = columns.optional;
  std::erase_if(absent, [&](std::string_view name) { return rows.column(name).has_value(); });
  for (auto const& name : rows.header()) {
    auto const is_known = std::ranges::count(columns.required, name) > 0 ||
                          std::ranges::count(columns.optional, name) > 0;
    if (auto const hint = is_known ? "" : did_you_mean(name, absent); !hint.empty()) {
      throw unusable_feed{"bad_fares",
                          fmt::format("{}: the column {} is not known{}", rows.name(), name, hint)};
    }
  }
}

}  // namespace

void fare_table_row::reject(std::string reason, std::string detail) {
  if (!std::exchange(dropped_, true)) {
    rejection_ = {table_.rows().name(), line(), reason, detail};
    table_.reject(std::move(reason), std::move(detail));
  }
}

void fare_table_row::ignore(std::string reason, std::string detail) {
  if (!std::exchange(dropped_, true)) {
    table_.ignore(std::move(reason), std::move(detail));
  }
}

station_id fare_table_row::station(std::string_view column) {
  auto const id = station_for_code(schedule_, table_[column]);
  if (!id) {
    auto const known = std::span{schedule_.stations};
    reject(
        "unknown_station",
        unknown_station_text(worth_suggesting(report_) ? known : known.first(0), table_[column]));
  }
  return id.value_or(station_id{});
}

place_class_id fare_table_row::place_class() {
  auto const id = class_for_code(schedule_, table_["class"]);
  if (!id) {
    reject("unknown_class", unknown_class_text(schedule_.place_classes, table_["class"]));
  }
  return id.value_or(place_class_id{});
}

passenger_type fare_table_row::passenger() {
  auto const type = passenger_by_name(lower_case(plain_code(table_["type"])));
  if (!type) {
    reject("unknown_passenger_type",
           value_problem("type", table_["type"], "is not adult, child, student or disabled"));
  }
  return type.value_or(passenger_type{});
}

std::int64_t fare_table_row::number(std::string_view column, std::string_view unit) {
  auto text = plain_code(table_[column]);
  text.resize(text.size() - (text.ends_with(unit) ? unit.size() : 0));
  auto const value = parse_whole(text);
  if (value && *value >= 0 && *value <= kFareNumberMax) {
    return *value;
  }
  reject("bad_amount", value_problem(column, table_[column],
                                     value ? "is not between 0 and 1000000000" : value.error()));
  return 0;
}

minor_units fare_table_row::amount(std::string_view column) {
  // "553.00" is a whole number, but much more likely 553 yuan than 553 fen.
  auto const written = parse_decimal(table_[column]);
  auto const exponent = minor_digits(schedule_.money);
  if (written && written->units > 0 && written->decimals > 0 &&
      (written->decimals == exponent || !parse_whole(table_[column]))) {
    auto const minor = parse_scaled(table_[column], exponent);
    auto const cause =
        minor && exponent > 0
            ? fmt::format("has decimals, but amounts are in minor units; for that many {} write {}",
                          schedule_.money.text(), *minor)
            : "has decimals, but amounts are whole minor units";
    reject("bad_amount", value_problem(column, table_[column], cause));
    return {};
  }
  return minor_units{number(column)};
}

minor_units fare_table_row::optional_amount(std::string_view column) {
  return is_placeholder(table_[column]) ? minor_units{} : amount(column);
}

void fare_table_folder::read(std::string_view name,
                             table_columns const& columns,
                             std::function<void(fare_table_row&)> const& take) const {
  auto const table = folder.open_optional(name, columns);
  if (!table) {
    return;
  }
  refuse_misspelt_columns(table->rows(), columns);
  auto first_rejection = std::optional<import_report::finding>{};
  auto any_usable = false;
  for (auto kind = table->next(); kind != table_row::end; kind = table->next()) {
    auto row = fare_table_row{*table, schedule, report};
    if (kind == table_row::malformed) {
      row.reject("malformed_row", table->rows().problem());
    } else {
      take(row);
    }
    any_usable = any_usable || row.usable();
    first_rejection = first_rejection ? first_rejection : row.rejection();
  }
  if (first_rejection && !any_usable) {
    throw unusable_feed{"bad_fares",
                        fmt::format("{} has no row that can be used\n  {}", table->rows().name(),
                                    finding_text(*first_rejection))};
  }
}

}  // namespace chepiao
