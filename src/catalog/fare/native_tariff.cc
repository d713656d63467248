#include "catalog/fare/native_tariff.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string>
#include <string_view>

#include "catalog/fare/fare_names.h"
#include "catalog/fare/fare_rules_reader.h"
#include "catalog/feed/csv.h"

namespace chepiao {
namespace {

constexpr auto kAmountMax = std::int64_t{1'000'000'000};

struct table_reader {
  timetable const& schedule;
  import_report& report;

  void reject(csv_reader const& csv, std::string reason, std::string detail) {
    report.reject({.file = csv.name(),
                   .line = csv.line(),
                   .reason = std::move(reason),
                   .detail = std::move(detail)});
  }

  std::optional<std::int64_t> amount(csv_reader const& csv, std::string_view column) {
    auto const text = csv[csv.column(column)];
    auto value = std::int64_t{0};
    auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc{} || end != text.data() + text.size() || value < 0 ||
        value > kAmountMax) {
      reject(csv, "bad_amount", std::string{text});
      return std::nullopt;
    }
    return value;
  }

  // A price: nothing, "-" and 0 are none.
  std::optional<std::int64_t> price(csv_reader const& csv, std::string_view column) {
    auto const text = csv[csv.column(column)];
    if (text.empty() || text == "-" || text == "0") {
      reject(csv, "no_price", std::string{column});
      return std::nullopt;
    }
    return amount(csv, column);
  }

  std::optional<place_class_id> place_class(csv_reader const& csv) {
    auto const code = csv[csv.column("class")];
    auto const id = schedule.class_by_code(code);
    if (!id) {
      reject(csv, "unknown_class", std::string{code});
    }
    return id;
  }

  std::optional<station_id> station(csv_reader const& csv, std::string_view column) {
    auto const code = csv[csv.column(column)];
    auto const id = schedule.station_by_code(code);
    if (!id) {
      reject(csv, "unknown_station", std::string{code});
    }
    return id;
  }
};

// Calls `row` for each row that is a row; does nothing when the file is absent.
template <typename Row>
void each_row(std::filesystem::path const& folder,
              std::string const& name,
              table_reader& reader,
              Row const& row) {
  if (!std::filesystem::exists(folder / name)) {
    return;
  }
  auto source = file_source{folder / name};
  auto csv = csv_reader{source, name};
  for (auto state = csv.next(); state != csv_row::end; state = csv.next()) {
    if (state == csv_row::malformed) {
      reader.reject(csv, "malformed_row", csv.problem());
    } else {
      row(csv);
    }
  }
  reader.report.rows_read[name] = csv.rows();
}

void read_rates(std::filesystem::path const& folder, table_reader& reader, tariff& t) {
  each_row(folder, "rates.csv", reader, [&](csv_reader const& csv) {
    auto const place_class = reader.place_class(csv);
    auto const rate = reader.amount(csv, "minor_per_1000_km");
    auto const minimum = reader.amount(csv, "minimum");
    if (place_class && rate && minimum) {
      t.rates.push_back({.kind = std::string{csv[csv.column("kind")]},
                         .place_class = *place_class,
                         .minor_per_1000_km = *rate,
                         .minimum = minor_units{*minimum}});
    }
  });
}

void read_pairs(std::filesystem::path const& folder, table_reader& reader, tariff& t) {
  each_row(folder, "fares.csv", reader, [&](csv_reader const& csv) {
    auto const from = reader.station(csv, "from");
    auto const to = reader.station(csv, "to");
    auto const place_class = reader.place_class(csv);
    auto const amount = reader.price(csv, "amount");
    if (from && to && place_class && amount) {
      t.pairs.push_back({.kind = std::string{csv[csv.column("kind")]},
                         .from = *from,
                         .to = *to,
                         .place_class = *place_class,
                         .amount = minor_units{*amount}});
    }
  });
}

// The price in one column, or its parts in theirs.
std::optional<fare_parts> parts_of(csv_reader const& csv, table_reader& reader) {
  auto parts = fare_parts{};
  if (csv.column("amount")) {
    auto const whole = reader.price(csv, "amount");
    parts[fare_part::seat] = minor_units{whole.value_or(0)};
    return whole ? std::optional{parts} : std::nullopt;
  }
  constexpr auto kColumns = std::array<std::string_view, kFareParts>{
      "seat", "fast", "air_conditioning", "sleeper", "fees"};
  for (auto i = std::size_t{0}; i < kFareParts; ++i) {
    auto const text = csv[csv.column(kColumns[i])];
    if (!text.empty() && text != "-") {
      auto const part = reader.amount(csv, kColumns[i]);
      if (!part) {
        return std::nullopt;
      }
      parts.amounts[i] = minor_units{*part};
    }
  }
  if (parts.total() == minor_units{}) {
    reader.reject(csv, "no_price", "all parts are empty");
    return std::nullopt;
  }
  return parts;
}

band_table& table_of(tariff& t, band_table const& wanted) {
  auto const found = std::ranges::find_if(t.bands, [&](band_table const& b) {
    return b.kind == wanted.kind && b.place_class == wanted.place_class && b.berth == wanted.berth;
  });
  return found != t.bands.end() ? *found : t.bands.emplace_back(wanted);
}

void read_bands(std::filesystem::path const& folder, table_reader& reader, tariff& t) {
  each_row(folder, "bands.csv", reader, [&](csv_reader const& csv) {
    auto const place_class = reader.place_class(csv);
    auto const from = reader.amount(csv, "km_from");
    auto const to = reader.amount(csv, "km_to");
    auto const parts = parts_of(csv, reader);
    auto const berth_name = csv[csv.column("berth")];
    auto const berth = berth_by_name(berth_name);
    constexpr auto kKmMax = 1'000'000;
    if (!place_class || !from || !to || !parts) {
      return;
    }
    if ((!berth_name.empty() && !berth) || *from > *to || *to > kKmMax) {
      reader.reject(csv, "bad_band", std::string{berth_name});
      return;
    }
    auto const band = fare_band{.km_from = static_cast<std::int32_t>(*from),
                                .km_to = static_cast<std::int32_t>(*to),
                                .parts = *parts};
    auto& rows = table_of(t, {.kind = std::string{csv[csv.column("kind")]},
                              .place_class = *place_class,
                              .berth = berth,
                              .rows = {}})
                     .rows;
    auto const next = std::ranges::lower_bound(rows, band.km_from, {}, &fare_band::km_to);
    if (next != rows.end() && next->km_from <= band.km_to) {
      reader.reject(csv, "overlapping_band", std::to_string(band.km_from));
      return;
    }
    rows.insert(next, band);
  });
}

std::int32_t area_named(tariff& t, std::string_view name) {
  auto const found = std::ranges::find(t.areas.areas, name, &fare_area::name);
  if (found != t.areas.areas.end()) {
    return static_cast<std::int32_t>(found - t.areas.areas.begin());
  }
  t.areas.areas.push_back({.name = std::string{name}, .stations = {}});
  return static_cast<std::int32_t>(t.areas.areas.size()) - 1;
}

void read_areas(std::filesystem::path const& folder, table_reader& reader, tariff& t) {
  each_row(folder, "areas.csv", reader, [&](csv_reader const& csv) {
    auto const name = csv[csv.column("area")];
    auto const station = reader.station(csv, "station");
    if (name.empty()) {
      reader.reject(csv, "field_missing", "area");
    } else if (station) {
      auto const at = static_cast<std::size_t>(area_named(t, name));
      t.areas.areas[at].stations.push_back(*station);
    }
  });
}

// An empty end is any area, an empty class any class, an empty type any passenger.
void read_area_fares(std::filesystem::path const& folder, table_reader& reader, tariff& t) {
  each_row(folder, "area_fares.csv", reader, [&](csv_reader const& csv) {
    auto const end = [&](std::string_view column) {
      auto const name = csv[csv.column(column)];
      return name.empty() ? kAnyArea : area_named(t, name);
    };
    auto const price = reader.price(csv, "amount");
    auto const class_named = !csv[csv.column("class")].empty();
    auto const place_class = class_named ? reader.place_class(csv) : std::nullopt;
    auto const type_name = csv[csv.column("type")];
    auto const type = passenger_by_name(type_name);
    if (!type_name.empty() && !type) {
      reader.reject(csv, "unknown_passenger_type", std::string{type_name});
    } else if (price && place_class.has_value() == class_named) {
      auto made = area_fare{};
      made.from = end("from");
      made.to = end("to");
      made.place_class = place_class;
      made.passenger = type;
      made.amount = minor_units{*price};
      t.areas.fares.push_back(made);
    }
  });
}

void read_passengers(std::filesystem::path const& folder, table_reader& reader, tariff& t) {
  each_row(folder, "passengers.csv", reader, [&](csv_reader const& csv) {
    auto const type = passenger_by_name(csv[csv.column("type")]);
    auto const percent = reader.amount(csv, "percent");
    if (!type) {
      reader.reject(csv, "unknown_passenger_type", std::string{csv[csv.column("type")]});
    } else if (percent && *percent <= 100) {
      t.passengers.push_back({.type = *type, .percent = static_cast<std::int32_t>(*percent)});
    } else if (percent) {
      reader.reject(csv, "bad_percent", std::to_string(*percent));
    }
  });
}

}  // namespace

std::optional<tariff> native_tariff(std::filesystem::path const& folder,
                                    timetable const& schedule,
                                    import_report& report) {
  auto t = tariff{};
  auto reader = table_reader{schedule, report};
  read_rates(folder, reader, t);
  read_pairs(folder, reader, t);
  read_bands(folder, reader, t);
  read_areas(folder, reader, t);
  read_area_fares(folder, reader, t);
  read_passengers(folder, reader, t);
  read_fare_rules(folder / "fares.toml", schedule, report, t);
  if (t.rates.empty() && t.pairs.empty() && t.bands.empty() && t.areas.fares.empty()) {
    return std::nullopt;
  }
  t.build_index();
  return t;
}

}  // namespace chepiao
