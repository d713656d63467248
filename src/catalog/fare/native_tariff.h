#pragma once

#include <filesystem>
#include <optional>
#include <span>
#include <string>

#include "catalog/fare/tariff.h"
#include "catalog/feed/import_report.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// Whether any of its tables has a row.
bool has_prices(tariff const&);

// The fare files of our own format (docs/reference/timetable-format.md): rates.csv, fares.csv,
// bands.csv, areas.csv and area_fares.csv, passengers.csv, fares.toml. Rows that name an unknown
// station, class, kind of passenger or amount are rejected in the report. Nothing when the folder
// holds no prices, unless fares.toml has `assumed`. Throws unusable_feed when a table cannot be
// read. `defined_classes` are those of `imported`. With `has_other_prices`, discounts and rules are
// returned even if there is no price. `rounding_step` applies unless fares.toml has one.
std::optional<tariff> native_tariff(std::filesystem::path const& folder,
                                    timetable const&,
                                    import_report&,
                                    std::string const& encoding = {},
                                    std::span<std::string const> defined_classes = {},
                                    bool has_other_prices = false,
                                    std::int32_t rounding_step = tariff{}.rounding_step,
                                    std::span<std::string const> types_in_force = {});

// The tables of prices that end on a day have this before their names: "until_2027-02-28_".
std::string period_file_prefix(service_day last_day);
std::optional<service_day> period_end_in(std::string_view file_name);

// passengers.csv alone, for a source in another format.
void read_passenger_table(std::filesystem::path const& folder,
                          timetable const&,
                          import_report&,
                          std::string const& encoding,
                          tariff&);

}  // namespace chepiao
