#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "catalog/fare/rulebook.h"
#include "catalog/fare/tariff.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

inline constexpr auto kUnnamedNetwork = std::string_view{"chepiao"};  // of an empty server

// The content of a catalog version, as it is stored, edited and exported. Copies are cheap, because
// they share the three large parts, which are never null. An empty text means the default.
struct catalog_bundle {
  std::shared_ptr<timetable const> schedule;
  std::shared_ptr<tariff const> prices;
  std::shared_ptr<rulebook const> rules;  // bound to the schedule

  // UTF-8 texts, each in the format of the file that it is named after.
  std::string formations{};      // formations.toml: the source of the schedule's formations
  std::string quotas{};          // quotas.toml
  std::string forecasts{};       // forecasts.csv: expected demand, for bid prices
  std::string transfer_times{};  // transfer_times.csv, as --changes-table
  std::string sale_times{};      // sale_times.csv, as --sale-times
  std::string invoice_terms{};   // invoices.toml
  std::string settings{};        // selling.toml: the selling flags of `chepiao serve`, by name
  std::string products{};        // products.toml
  std::string preset{};          // preset.toml

  // What the next import needs to know. Neither affects a sale.
  std::string source{};         // the format, mappings and options of the last import
  std::string source_values{};  // what that source has where the operator has changed it
};

}  // namespace chepiao
