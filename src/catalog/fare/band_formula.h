#pragma once

#include <array>
#include <cstdint>
#include <limits>
#include <vector>

#include "catalog/fare/fare_tables.h"
#include "catalog/fare/rounding.h"

namespace chepiao {

// A band table as a formula: a rate per kilometre that falls with the distance, taken at the middle
// of each section, with parts as percentages of it and fees on top.
struct band_formula {
  struct taper {
    std::int32_t to_km = 0;  // kilometres up to here, from the step before
    std::int32_t percent = 100;
  };
  struct section {
    std::int32_t to_km = 0;
    std::int32_t width_km = 0;
  };
  // Counts when both distance and the parts' sum lie in its ranges, all inclusive.
  struct fee {
    minor_units amount{};
    std::int32_t km_from = 0;
    std::int32_t km_to = std::numeric_limits<std::int32_t>::max();
    minor_units fare_from{};
    minor_units fare_to{std::numeric_limits<std::int64_t>::max()};
  };

  std::int64_t minor_per_1000_km = 0;
  std::vector<taper> tapers;      // distances rise; beyond the last its percentage goes on
  std::vector<section> sections;  // likewise; the table ends with the last
  std::array<std::int32_t, kFareParts> percents{100, 0, 0, 0, 0};  // of the tapered rate
  std::array<std::int32_t, kFareParts> minimum_km{};  // a part is charged for so much at least
  std::int32_t stock_percent = 100;                   // of all parts, for better coaches
  std::vector<fee> fees;
  rounding round;  // of the price; the seat's part takes the difference
};

// Requires sections whose width is at least 1 km. Makes no more than 10,000 rows.
std::vector<fare_band> bands_by(band_formula const&);

}  // namespace chepiao
