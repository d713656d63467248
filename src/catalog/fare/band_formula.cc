#include "catalog/fare/band_formula.h"

#include <algorithm>

namespace chepiao {
namespace {

constexpr auto kBandRowsMax = std::size_t{10'000};

// Kilometres times their percentage.
std::int64_t tapered(band_formula const& f, std::int64_t km) {
  auto sum = std::int64_t{0};
  auto done = std::int64_t{0};
  for (auto i = std::size_t{0}; i < f.tapers.size() && done < km; ++i) {
    auto const last = i + 1 == f.tapers.size();
    auto const upto = last ? km : std::min<std::int64_t>(km, f.tapers[i].to_km);
    sum += std::max<std::int64_t>(upto - done, 0) * f.tapers[i].percent;
    done = std::max(done, upto);
  }
  return f.tapers.empty() ? km * 100 : sum;
}

fare_parts parts_at(band_formula const& f, std::int64_t km) {
  constexpr auto kRateKm = std::int64_t{1'000};
  constexpr auto kPercents = std::int64_t{100 * 100 * 100};  // of taper, part and stock
  auto parts = fare_parts{};
  for (auto i = std::size_t{0}; i < kFareParts; ++i) {
    auto const charged = std::max(km, std::int64_t{f.minimum_km[i]});
    auto const factor = tapered(f, charged) * f.percents[i] * f.stock_percent;
    parts.amounts[i] =
        rounded_share(minor_units{f.minor_per_1000_km}, factor, kRateKm * kPercents, {});
  }
  auto const fare = parts.total();
  for (auto const& fee : f.fees) {
    if (fee.km_from <= km && km <= fee.km_to && fee.fare_from <= fare && fare <= fee.fare_to) {
      parts[fare_part::fees] += fee.amount;
    }
  }
  auto const exact = parts.total();
  parts[fare_part::seat] += rounded(exact, f.round) - exact;
  return parts;
}

}  // namespace

std::vector<fare_band> bands_by(band_formula const& f) {
  auto rows = std::vector<fare_band>{};
  auto begin = std::int32_t{0};
  for (auto const& section : f.sections) {
    while (begin < section.to_km && rows.size() < kBandRowsMax) {
      auto const end = std::min(begin + section.width_km, section.to_km);
      rows.push_back({.km_from = begin + 1,
                      .km_to = end,
                      .parts = parts_at(f, (std::int64_t{begin} + end) / 2)});
      begin = end;
    }
  }
  return rows;
}

}  // namespace chepiao
