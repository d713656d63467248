#include "catalog/fare/fare_table_row.h"

#include <algorithm>
#include <array>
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

// An absent condition matches everything and an absent part costs nothing, so a column that is
// meant as one of them would change every price.
bool is_meant_as(std::string_view written, std::string_view absent, table_reader const& rows) {
  constexpr auto kConditions =
      std::to_array<std::string_view>({"kind", "from", "to", "class", "type", "berth"});
  auto const name = lower_case(written);
  auto const is_misspelt = absent.size() > 3 && edit_distance(name, absent, 1) <= 1;
  if (std::ranges::count(kConditions, absent) == 0) {
    return is_misspelt && !rows.column("amount");
  }
  return is_misspelt || std::ranges::count(split_list(name, " _-."), absent) > 0;
}

// The unknown columns that are meant as absent ones, with those names.
std::vector<std::pair<std::size_t, std::string_view>> misnamed_columns(
    table_reader const& rows, table_columns const& columns) {
  auto out = std::vector<std::pair<std::size_t, std::string_view>>{};
  for (auto i = std::size_t{0}; i < rows.header().size(); ++i) {
    auto const& name = rows.header()[i];
    auto const is_known = std::ranges::count(columns.required, name) > 0 ||
                          std::ranges::count(columns.optional, name) > 0;
    for (auto const known : columns.optional) {
      if (!is_known && !rows.column(known) && is_meant_as(name, known, rows)) {
        out.emplace_back(i, known);
      }
    }
  }
  return out;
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

void fare_table_row::note(std::string reason, std::string detail) const {
  folder_.report.note({table_.rows().name(), line(), std::move(reason), std::move(detail)});
}

station_id fare_table_row::station(std::string_view column) {
  auto const id = station_for_code(folder_.schedule, table_[column]);
  if (!id) {
    auto const known = std::span{folder_.schedule.stations};
    reject("unknown_station",
           unknown_station_text(worth_suggesting(folder_.report) ? known : known.first(0),
                                table_[column]));
  }
  return id.value_or(station_id{});
}

place_class_id fare_table_row::place_class() {
  auto const id = class_for_code(folder_.schedule, table_["class"]);
  if (!id && std::ranges::count(folder_.defined_classes, plain_code(table_["class"])) > 0) {
    ignore("class_not_in_use", fmt::format("no service has the class {}", table_["class"]));
  } else if (!id) {
    reject("unknown_class", unknown_class_text(folder_.schedule.place_classes, table_["class"]));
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

std::optional<minor_units> fare_table_row::shown_amount(std::string_view column) {
  if (!table_.rows().shows_money(table_.rows().column(column))) {
    return std::nullopt;
  }
  auto const minor = parse_scaled(table_[column], minor_digits(folder_.schedule.money));
  if (!minor || *minor < 0 || *minor > kFareNumberMax) {
    reject("bad_amount",
           value_problem(column, table_[column],
                         fmt::format("is not an amount of {}", folder_.schedule.money.text())));
    return minor_units{};
  }
  return minor_units{*minor};
}

minor_units fare_table_row::amount(std::string_view column) {
  if (auto const shown = shown_amount(column)) {
    return *shown;
  }
  // "553.00" is a whole number, but much more likely 553 yuan than 553 fen.
  auto const written = parse_decimal(table_[column]);
  auto const exponent = minor_digits(folder_.schedule.money);
  if (written && written->units > 0 && written->decimals > 0 &&
      (written->decimals == exponent || !parse_whole(table_[column]))) {
    auto const minor = parse_scaled(table_[column], exponent);
    auto const cause =
        minor && exponent > 0
            ? fmt::format("has decimals, but amounts are in minor units; for that many {} write {}",
                          folder_.schedule.money.text(), *minor)
            : "has decimals or a thousands point; write whole minor units with digits only";
    auto detail = value_problem(column, table_[column], cause);
    if (!parse_scaled(table_[column], 0)) {
      throw unusable_feed{"bad_fares",
                          finding_text({table_.rows().name(), line(), "bad_amount", detail})};
    }
    reject("bad_amount", std::move(detail));
    return {};
  }
  return minor_units{number(column)};
}

minor_units fare_table_row::optional_amount(std::string_view column) {
  return is_placeholder(table_[column]) ? minor_units{} : amount(column);
}

bool fare_table_row::is_free() const {
  return equals_ignoring_case(table_["amount"], kFreeFare);
}

minor_units fare_table_row::price() {
  if (is_free()) {
    return {};
  }
  auto const written = optional_amount("amount");
  if (written == minor_units{}) {
    ignore("no_price", "amount is empty, - or 0");
  }
  return written;
}

std::int32_t fare_table_row::signed_number(std::string_view column, std::int32_t otherwise) {
  if (auto const shown = column == "amount" ? shown_amount(column) : std::nullopt) {
    return static_cast<std::int32_t>(count(*shown));
  }
  auto const value = table_[column].empty() ? otherwise : parse_whole(table_[column]);
  if (value && *value >= -kFareNumberMax && *value <= kFareNumberMax) {
    return static_cast<std::int32_t>(*value);
  }
  reject("bad_amount",
         value_problem(column, table_[column], value ? "is too large" : value.error()));
  return otherwise;
}

void fare_table_folder::read(std::string_view table_name,
                             table_columns const& columns,
                             std::function<void(fare_table_row&)> const& take) {
  auto const name = prefix + std::string{table_name};
  auto table = std::unique_ptr<table_file>{};
  try {
    table = folder.open_optional(name, columns);
  } catch (unusable_feed const& error) {
    if (folder.has_exact(name)) {
      throw;
    }
    report.note({std::string{name}, 0, error.code(), error.what()});
    unread = unread.value_or(error);
  }
  if (!table) {
    return;
  }
  auto const& rows = table->rows();
  auto const misnamed = misnamed_columns(rows, columns);
  auto first_rejection = std::optional<import_report::finding>{};
  auto any_usable = false;
  for (auto kind = table->next(); kind != table_row::end; kind = table->next()) {
    for (auto const& [column, meant] : misnamed) {
      if (!rows[column].empty()) {
        throw unusable_feed{
            "bad_fares", fmt::format("{}:{}: unknown column {}; did you mean \"{}\"?", rows.name(),
                                     rows.line(), rows.header()[column], meant)};
      }
    }
    auto row = fare_table_row{*table, *this};
    if (kind == table_row::malformed) {
      row.reject("malformed_row", rows.problem());
    } else {
      take(row);
    }
    any_usable = any_usable || row.usable();
    first_rejection = first_rejection ? first_rejection : row.rejection();
  }
  if (rows.rows() == 0) {
    report.note({rows.name(), 0, "empty_file", "the table has no rows"});
  }
  // Without a discount, a passenger pays the adult price, which is no other table's.
  if (first_rejection && !any_usable && name != "passengers.csv") {
    throw unusable_feed{"bad_fares", fmt::format("{} has no row that can be used\n  {}",
                                                 rows.name(), finding_text(*first_rejection))};
  }
}

}  // namespace chepiao
