#include "catalog/fare/band_formula_reader.h"

#include <algorithm>

#include <fmt/format.h>

#include "catalog/fare/fare_names.h"
#include "catalog/fare/toml_values.h"

namespace chepiao {
namespace {

constexpr auto kBandKmMax = std::int64_t{50'000};
constexpr auto kBandAmountMax = std::int64_t{1'000'000'000};
constexpr auto kBandPercentMax = std::int64_t{1'000};

std::int32_t narrowed(std::int64_t value) {
  return static_cast<std::int32_t>(value);
}

band_formula::fee read_fee(toml_reader const& e) {
  e.allow_keys({"amount", "km_from", "km_to", "fare_from", "fare_to"});
  return {.amount = minor_units{e.required_number("amount", 0, kBandAmountMax)},
          .km_from = narrowed(e.number("km_from", 0, kBandKmMax, 0)),
          .km_to = narrowed(e.number("km_to", 0, kBandKmMax, kBandKmMax)),
          .fare_from = minor_units{e.number("fare_from", 0, kBandAmountMax, 0)},
          .fare_to = minor_units{e.number("fare_to", 0, kBandAmountMax, kBandAmountMax)}};
}

void pin(toml_reader const& e, std::vector<fare_band>& rows) {
  e.allow_keys({"km_from", "km_to", "amount"});
  auto const from = narrowed(e.required_number("km_from", 1, kBandKmMax));
  auto const to = narrowed(e.required_number("km_to", 1, kBandKmMax));
  auto const row = std::ranges::find_if(
      rows, [&](fare_band const& b) { return b.km_from == from && b.km_to == to; });
  if (row == rows.end()) {
    e.fail("there is no section with these kilometres");
  }
  auto const amount = minor_units{e.required_number("amount", 1, kBandAmountMax)};
  // The other parts are what they were; a price below them is all seat.
  auto const others = row->parts.total() - row->parts[fare_part::seat];
  if (amount < others) {
    row->parts = {};
    row->parts[fare_part::seat] = amount;
  } else {
    row->parts[fare_part::seat] = amount - others;
  }
}

}  // namespace

std::array<std::int32_t, kFareParts> read_by_part(toml_reader const& e,
                                                  std::string_view key,
                                                  std::int32_t max,
                                                  std::int32_t otherwise) {
  auto made = std::array<std::int32_t, kFareParts>{};
  made.fill(otherwise);
  if (auto const parts = e.subtable(key)) {
    parts->allow_keys({"seat", "fast", "air_conditioning", "sleeper", "fees"});
    for (auto i = std::size_t{0}; i < kFareParts; ++i) {
      made[i] = narrowed(parts->number(kFarePartNames[i], 0, max, otherwise));
    }
  }
  return made;
}

std::vector<fare_band> read_band_formula(toml_reader const& e) {
  auto f = band_formula{};
  f.minor_per_1000_km = e.required_number("minor_per_1000_km", 1, kBandAmountMax);
  for (auto const& t : e.subtables("taper")) {
    t.allow_keys({"to_km", "percent"});
    f.tapers.push_back({narrowed(t.required_number("to_km", 1, kBandKmMax)),
                        narrowed(t.required_number("percent", 0, kBandPercentMax))});
  }
  for (auto const& s : e.subtables("sections")) {
    s.allow_keys({"to_km", "width_km"});
    f.sections.push_back({narrowed(s.required_number("to_km", 1, kBandKmMax)),
                          narrowed(s.required_number("width_km", 1, kBandKmMax))});
  }
  if (f.sections.empty()) {
    e.fail("sections is missing");
  }
  f.percents = read_by_part(e, "parts", narrowed(kBandPercentMax), 0);
  f.minimum_km = read_by_part(e, "minimum_km", narrowed(kBandKmMax), 0);
  f.stock_percent = narrowed(e.number("stock_percent", 1, kBandPercentMax, 100));
  for (auto const& fee : e.subtables("fees")) {
    f.fees.push_back(read_fee(fee));
  }
  f.round = read_rounding(e, "rounding", {});
  auto rows = bands_by(f);
  for (auto const& p : e.subtables("pin")) {
    pin(p, rows);
  }
  return rows;
}

}  // namespace chepiao
