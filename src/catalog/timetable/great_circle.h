#pragma once

#include <algorithm>
#include <cmath>
#include <numbers>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// The distance in metres between two positions, as the crow flies.
inline double great_circle_m(geo_point a, geo_point b) {
  constexpr auto kEarthRadiusM = 6'371'009.0;
  auto const radians = [](double degrees) { return degrees * std::numbers::pi / 180; };
  auto const dy = std::sin(radians(b.latitude - a.latitude) / 2);
  auto const dx = std::sin(radians(b.longitude - a.longitude) / 2);
  auto const h = dy * dy + std::cos(radians(a.latitude)) * std::cos(radians(b.latitude)) * dx * dx;
  return 2 * kEarthRadiusM * std::asin(std::sqrt(std::clamp(h, 0.0, 1.0)));
}

}  // namespace chepiao
