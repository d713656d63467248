#pragma once

#include <string>
#include <string_view>

#include <fmt/format.h>

#include "platform/i18n/operator_country.h"
#include "platform/text/country_code.h"

// Links to a position on a public map: Amap for an operator in China, and else OpenStreetMap.

namespace chepiao {

inline constexpr auto kAmapMarker = std::string_view{"https://uri.amap.com/marker?"};
inline constexpr auto kOpenStreetMapMarker = std::string_view{"https://www.openstreetmap.org/?"};

// `position` is optional, and has `latitude` and `longitude` in WGS 84. Empty without one.
std::string map_url(auto const& position) {
  if (!position) return {};
  return operator_country() == kChina
             ? fmt::format("{}position={:.5f},{:.5f}&coordinate=wgs84", kAmapMarker,
                           position->longitude, position->latitude)
             : fmt::format("{}mlat={:.5f}&mlon={:.5f}&zoom=17", kOpenStreetMapMarker,
                           position->latitude, position->longitude);
}

// The name of the map that a text from map_url() leads to. Empty for other texts.
constexpr std::string_view map_name(std::string_view url) {
  return url.starts_with(kAmapMarker)            ? "amap.com"
         : url.starts_with(kOpenStreetMapMarker) ? "OpenStreetMap"
                                                 : "";
}

}  // namespace chepiao
