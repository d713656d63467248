#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/service_day.h"
#include "platform/base/tax.h"

namespace chepiao {

class toml_reader;

inline constexpr auto kTaxKmMax = 20'000;

// One `[[tax]]` of invoices.toml.
struct tax_rule {
  service_day from{};  // of sale
  std::int32_t permille = 0;
  std::vector<std::string> products{};     // codes; none: all
  std::string country{};                   // empty: the seller's
  std::optional<std::int32_t> up_to_km{};  // of a ride within that country
  bool cross_border = false;               // only for rides in more than one country
};

// How a segment between two stations divides among countries. It holds in both directions.
struct border_crossing {
  std::pair<std::string, std::string> between{};  // station codes
  std::map<std::string, std::int32_t> km{};       // by country
};

// What is taxed, in one country.
struct taxed_supply {
  service_day sold_on{};
  std::string_view country{};  // empty: the seller's
  std::string_view product{};  // empty: a fee
  std::optional<std::int64_t> metres{};
  bool crosses_border = false;
};

// The tax rates and borders of invoices.toml (docs/guide/tax.md).
struct tax_rules {
  std::string home{};             // the seller's country
  std::vector<tax_rule> rates{};  // by day
  // By station code. Other stations are in the seller's country.
  std::map<std::string, std::string, std::less<>> station_countries{};
  std::vector<border_crossing> crossings{};

  // From the keys `tax`, `country` and `crossing` of the whole file. Throws the file's error.
  static tax_rules read(toml_reader const&, std::string home);
  static tax_rules const& none();

  // That of the most specific rule in force: by product, then by border, then by the shortest
  // distance. Without a rule it is 0.
  tax_rate rate_of(taxed_supply const&) const;
  std::string const& country_of(std::string_view station) const;
  border_crossing const* crossing_between(std::string_view a, std::string_view b) const;
};

}  // namespace chepiao
