#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/bundle/catalog_bundle.h"

namespace chepiao {

// What an installation starts with, and its defaults from then on (docs/reference/presets.md).
struct catalog_preset {
  std::string_view code;
  std::string formations;     // formations.toml
  std::string_view rules;     // rules.toml
  std::string_view settings;  // a selling.toml beneath the operator's
  std::int32_t rounding_step = 1;
  std::vector<passenger_category> categories{};  // for a tariff that describes none
};

std::span<catalog_preset const> catalog_presets();
catalog_preset const& china_railway_preset();
catalog_preset const& coach_preset();
catalog_preset const& rail_preset();
bool is_neutral(catalog_preset const&);
catalog_preset const* find_preset(std::string_view code);  // null if there is none

// The preset that a preset.toml names; China Railway for an empty one, which is what versions of
// earlier releases have. Throws unusable_feed "bad_settings".
catalog_preset const& read_preset(std::string_view toml);
std::string preset_text(catalog_preset const&);

// Whether nothing that a preset defines has been set up or used yet.
bool is_new_installation(catalog_bundle const&);
// The preset of a new installation that chooses none and has no vehicles yet.
catalog_preset const& preset_for(currency);

// Made-up prices for a timetable without fares.
tariff assumed_tariff(timetable const&, catalog_preset const&);
// Requires is_new_installation().
catalog_bundle with_preset(catalog_bundle, catalog_preset const&);

}  // namespace chepiao
