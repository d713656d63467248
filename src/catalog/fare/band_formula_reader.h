#pragma once

#include "catalog/fare/band_formula.h"
#include "platform/text/toml_reader.h"

namespace chepiao {

// The numbers of one [[band_table]] of fares.toml; kind, class and berth are the caller's. Throws
// unusable_feed "bad_fares".
std::vector<fare_band> read_band_formula(toml_reader const&);

// { seat = 100, fast = 40 }: by part; what is not said is `otherwise`.
std::array<std::int32_t, kFareParts> read_by_part(toml_reader const&,
                                                  std::string_view key,
                                                  std::int32_t max,
                                                  std::int32_t otherwise);

}  // namespace chepiao
