#include "catalog/fare/native_tariff.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/fare_names.h"
#include "catalog/fare/fare_periods.h"
#include "catalog/fare/fare_rules_reader.h"
#include "catalog/fare/fare_table_row.h"
#include "catalog/fare/gtfs_fare_upgrade.h"
#include "catalog/fare/native_area_fares.h"
#include "catalog/fare/native_passengers.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/feed/table_files.h"
#include "catalog/timetable/known_names.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

// The rows taken from a table so far. Only the first row for a key ever applies.
template <typename Key, typename Value>
class first_fare_rows {
 public:
  // True when the row is usable and the first for its key; a later one is reported.
  bool admit(fare_table_row& row, Key key, Value value) {
    if (!row.usable()) {
      return false;
    }
    auto const [first, is_new] = rows_.try_emplace(std::move(key), value, row.line());
    auto const& [first_value, first_line] = first->second;
    if (!is_new && first_value == value) {
      row.ignore("duplicate_row", fmt::format("the same as line {}", first_line));
    } else if (!is_new) {
      row.reject("duplicate_fare", fmt::format("line {} has another price for this", first_line));
    }
    return is_new;
  }

 private:
  std::map<Key, std::pair<Value, std::uint64_t>> rows_;
};

class native_fare_reader {
 public:
  native_fare_reader(fare_table_folder& tables, tariff& made) : tables_{tables}, made_{made} {
    for (auto const& run : tables.schedule.services) {
      kinds_.insert(run.kind);
    }
  }

  void read_rates() {
    auto seen = first_fare_rows<std::pair<std::string, place_class_id>,
                                std::pair<minor_units, minor_units>>{};
    auto const columns = table_columns{{"class", "minor_per_1000_km", "minimum"}, {"kind"}};
    tables_.read("rates.csv", columns, [&](fare_table_row& row) {
      auto const kind = kind_of(row);
      auto const place_class = row.place_class();
      auto const rate = row.amount("minor_per_1000_km");
      auto const minimum = row.amount("minimum");
      if (seen.admit(row, {kind, place_class}, {rate, minimum})) {
        made_.rates.push_back({kind, place_class, count(rate), minimum});
      }
    });
  }

  void read_pairs() {
    auto seen = first_fare_rows<std::tuple<station_id, station_id, place_class_id, std::string>,
                                minor_units>{};
    auto const columns = table_columns{{"from", "to", "class", "amount"}, {"kind"}};
    tables_.read("fares.csv", columns, [&](fare_table_row& row) {
      auto const amount = row.price();
      auto fare = pair_fare{kind_of(row), row.station("from"), row.station("to"), row.place_class(),
                            amount};
      if (seen.admit(row, pair_key(fare), amount)) {
        made_.pairs.push_back(std::move(fare));
      }
    });
  }

  void read_bands() {
    auto columns = table_columns{{"class", "km_from", "km_to"}, {"kind", "berth", "amount"}};
    columns.optional.insert(columns.optional.end(), kFarePartNames.begin(), kFarePartNames.end());
    tables_.read("bands.csv", columns, [&](fare_table_row& row) { add_band(row); });
  }

 private:
  // A kind without services is harmless, unless it is another spelling of one that has some.
  std::string kind_of(fare_table_row& row) const {
    auto kind = std::string{row["kind"]};
    kind = kinds_.contains(kind) ? kind : plain_code(kind);
    if (!kinds_.contains(kind)) {
      auto const meant = std::ranges::find_if(
          kinds_, [&](std::string const& known) { return equals_ignoring_case(known, kind); });
      if (meant != kinds_.end()) {
        row.reject("unknown_kind",
                   fmt::format("no service has the kind {}; did you mean \"{}\"?", kind, *meant));
      }
    }
    return kind;
  }

  // "55,300" without quotes spills into the next column, and would sell at 55.
  static void compare_with_parts(fare_table_row& row, std::int64_t amount) {
    auto sum = std::int64_t{0};
    auto filled = std::vector<std::string_view>{};
    for (auto const column : kFarePartNames) {
      if (auto const part = parse_whole(row[column]); part && std::in_range<std::int32_t>(*part)) {
        sum += *part;
        filled.push_back(row[column]);
      }
    }
    auto const may_be_spilled = amount < 1'000 && filled.size() == 1 && filled.front().size() == 3;
    auto const detail = fmt::format("amount is {}, but its parts add up to {}", amount, sum);
    if (sum != amount && (sum > amount || may_be_spilled)) {
      row.reject("bad_amount", detail);
    } else if (sum != amount && sum != 0) {
      row.note("bad_amount", detail + "; the amount counts");
    }
  }

  // The price in one column, or else its parts in theirs.
  static fare_parts parts_of(fare_table_row& row) {
    auto parts = fare_parts{};
    if (row.is_free()) {
      return parts;
    }
    parts[fare_part::seat] = row.optional_amount("amount");
    if (parts.total() == minor_units{}) {
      for (auto i = std::size_t{0}; i < kFareParts; ++i) {
        parts.amounts[i] = row.optional_amount(kFarePartNames[i]);
      }
    } else {
      compare_with_parts(row, count(parts.total()));
    }
    auto const is_there = [&](std::string_view column) { return row.has_column(column); };
    if (!is_there("amount") && std::ranges::none_of(kFarePartNames, is_there)) {
      row.reject("field_missing", "there is no column amount, and none for its parts");
    } else if (parts.total() == minor_units{}) {
      row.ignore("no_price", "amount and its parts are empty, - or 0");
    }
    return parts;
  }

  std::vector<fare_band>& bands_of(band_table const& wanted) {
    auto const found = std::ranges::find_if(made_.bands, [&](band_table const& b) {
      return b.kind == wanted.kind && b.place_class == wanted.place_class &&
             b.berth == wanted.berth;
    });
    return (found != made_.bands.end() ? *found : made_.bands.emplace_back(wanted)).rows;
  }

  void add_band(fare_table_row& row) {
    constexpr auto kKmMax = 1'000'000;
    auto const parts = parts_of(row);
    auto const table = band_table{.kind = kind_of(row),
                                  .place_class = row.place_class(),
                                  .berth = berth_by_name(lower_case(plain_code(row["berth"]))),
                                  .rows = {}};
    auto const band = fare_band{.km_from = static_cast<std::int32_t>(row.number("km_from")),
                                .km_to = static_cast<std::int32_t>(row.number("km_to")),
                                .parts = parts};
    if (!row["berth"].empty() && !table.berth) {
      row.reject("bad_band", value_problem("berth", row["berth"], "is not lower, middle or upper"));
    } else if (band.km_from > band.km_to || band.km_to > kKmMax) {
      row.reject("bad_band", value_problem("km_to", row["km_to"], "is below km_from or too large"));
    }
    if (!row.usable()) {
      return;
    }
    auto& bands = bands_of(table);
    auto const next = std::ranges::lower_bound(bands, band.km_from, {}, &fare_band::km_to);
    if (next == bands.end() || next->km_from > band.km_to) {
      bands.insert(next, band);
    } else if (next->km_from == band.km_from && next->km_to == band.km_to &&
               next->parts.amounts == parts.amounts) {
      row.ignore("duplicate_row", "the same as an earlier row");
    } else {
      row.reject("overlapping_band", fmt::format("{} to {} km overlaps {} to {} km", band.km_from,
                                                 band.km_to, next->km_from, next->km_to));
    }
  }

  fare_table_folder& tables_;
  tariff& made_;
  std::set<std::string> kinds_;
};

constexpr auto kPeriodPrefix = std::string_view{"until_"};

void read_price_tables(fare_table_folder& tables, tariff& out) {
  auto reader = native_fare_reader{tables, out};
  reader.read_rates();
  reader.read_pairs();
  reader.read_bands();
  out.areas = read_native_area_fares(tables);
}

std::set<service_day> period_ends_among(std::vector<std::string> const& file_names) {
  auto out = std::set<service_day>{};
  for (auto const& name : file_names) {
    if (auto const day = period_end_in(name)) out.insert(*day);
  }
  return out;
}

}  // namespace

bool has_prices(tariff const& t) {
  return !t.rates.empty() || !t.pairs.empty() || !t.bands.empty() || !t.areas.fares.empty();
}

std::optional<tariff> native_tariff(std::filesystem::path const& path,
                                    timetable const& schedule,
                                    import_report& report,
                                    std::string const& encoding,
                                    std::span<std::string const> defined_classes,
                                    bool has_other_prices,
                                    std::int32_t rounding_step,
                                    std::span<std::string const> types_in_force) {
  auto const folder = table_folder{path, report, encoding};
  auto t = tariff{};
  t.rounding_step = rounding_step;
  auto tables = fare_table_folder{folder, schedule, report, defined_classes};
  read_native_passengers(tables, t);
  tables.own_types = own_type_codes(t);
  tables.own_types.insert(tables.own_types.end(), types_in_force.begin(), types_in_force.end());
  read_price_tables(tables, t);
  if (!t.areas.fares.empty()) {
    t.version = kGtfsTariffVersion;  // so that the fares of an exported feed are not converted
  }
  auto const rules = folder.find("fares.toml");
  auto const is_stated = rules && read_fare_rules(*rules, schedule, report, t);
  if (!is_stated && !has_prices(t)) {
    if (tables.unread) {
      throw unusable_feed{*tables.unread};
    }
    if (has_other_prices) {
      return t;
    }
    auto const has_types = !t.passengers.empty() || !t.categories.empty();
    if (has_types || !t.rules.empty() || !t.multipliers.empty()) {
      report.note({has_types ? "passengers.csv" : "fares.toml", 0, "no_price",
                   "discounts and multipliers are not applied, since no table has a price"});
    }
    return std::nullopt;
  }
  for (auto const last_day : period_ends_among(file_names_in(path))) {
    auto period = tariff{};
    period.rounding_step = t.rounding_step;
    tables.prefix = period_file_prefix(last_day);
    read_price_tables(tables, period);
    t.earlier.push_back({.last_day = last_day, .tables = price_tables_of(period)});
  }
  t.build_index();
  return t;
}

std::string period_file_prefix(service_day last_day) {
  return fmt::format("{}{}_", kPeriodPrefix, to_text(last_day));
}

std::optional<service_day> period_end_in(std::string_view file_name) {
  constexpr auto kDateSize = std::string_view{"2027-03-01"}.size();
  return file_name.starts_with(kPeriodPrefix)
             ? parse_service_day(file_name.substr(kPeriodPrefix.size(), kDateSize))
             : std::nullopt;
}

void read_passenger_table(std::filesystem::path const& path,
                          timetable const& schedule,
                          import_report& report,
                          std::string const& encoding,
                          tariff& out) {
  auto const folder = table_folder{path, report, encoding};
  auto tables = fare_table_folder{folder, schedule, report, {}};
  read_native_passengers(tables, out);
}

}  // namespace chepiao
