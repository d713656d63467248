#include "catalog/bundle/presets.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/assumed_tariff.h"
#include "catalog/fare/builtin_rules.toml.h"
#include "catalog/fare/native_tariff.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/feed/catalog_toml.h"
#include "catalog/timetable/builtin_formations.toml.h"
#include "catalog/timetable/neutral_formations.toml.h"

namespace chepiao {
namespace {

// The set for all sales has id 2 in every preset, so that an [[end]] for it works with each.
constexpr auto kNeutralRules = std::string_view{R"toml([[set]]
id = 2
name = "Standard"
valid_from = 2000-01-01
[set.refund]
tiers = [{ at_least = "0h", percent = 0 }]
[set.change]
times = "any"
boarding_station = "free"
destination = "free"
tiers = [{ percent = 0 }]
)toml"};

// Installations keep following these, so a changed value changes what they sell.
constexpr auto kNeutralSettings = std::string_view{R"toml(presale-days = 180
passengers-per-order = 64
identity-documents = "optional"
counter-names = "optional"
guest-checkout = "on"
documents = "any"
children = "alone"
child-age-limit = 16
lap-age-limit = 4
student-trips-per-year = 0
unpaid-orders-per-account = 10
cancellations-per-day = 0
)toml"};

catalog_preset neutral_preset(std::string_view code, std::string formations) {
  return {.code = code,
          .formations = std::move(formations),
          .rules = kNeutralRules,
          .settings = kNeutralSettings,
          .categories = {{.name = built_in_name(passenger_type::child)}}};
}

}  // namespace

std::span<catalog_preset const> catalog_presets() {
  static auto const kPresets = std::array{catalog_preset{.code = "china-railway",
                                                         .formations = kBuiltinFormations,
                                                         .rules = kBuiltinRules,
                                                         .settings = {},
                                                         .rounding_step = tariff{}.rounding_step},
                                          neutral_preset("coach", coach_preset_formations()),
                                          neutral_preset("rail", rail_preset_formations())};
  return kPresets;
}

catalog_preset const& china_railway_preset() {
  return catalog_presets()[0];
}

catalog_preset const& coach_preset() {
  return catalog_presets()[1];
}

catalog_preset const& rail_preset() {
  return catalog_presets()[2];
}

bool is_neutral(catalog_preset const& preset) {
  return &preset != &china_railway_preset();
}

catalog_preset const* find_preset(std::string_view code) {
  auto const all = catalog_presets();
  auto const found = std::ranges::find(all, code, &catalog_preset::code);
  return found == all.end() ? nullptr : &*found;
}

catalog_preset const& read_preset(std::string_view toml) {
  if (toml.empty()) {
    return china_railway_preset();
  }
  auto const file = catalog_toml("preset.toml", "bad_settings");
  auto const table = file.parse(toml);
  auto const whole = toml_reader{file, table, "file"};
  whole.allow_keys({"preset"});
  auto const* const found = find_preset(whole.required_text("preset"));
  if (found == nullptr) {
    whole.fail("preset must be china-railway, coach or rail");
  }
  return *found;
}

std::string preset_text(catalog_preset const& preset) {
  return is_neutral(preset) ? fmt::format("preset = \"{}\"\n", preset.code) : std::string{};
}

bool is_new_installation(catalog_bundle const& bundle) {
  auto const& rules = bundle.rules->sources;
  return bundle.schedule->stations.empty() && bundle.schedule->place_classes.empty() &&
         bundle.preset.empty() && bundle.formations.empty() && bundle.prices->assumed &&
         !has_prices(*bundle.prices) && rules.size() == 1 && rules.front() == kBuiltinRules;
}

catalog_preset const& preset_for(currency money) {
  return money.text() == "CNY" ? china_railway_preset() : rail_preset();
}

tariff assumed_tariff(timetable const& schedule, catalog_preset const& preset) {
  auto out = assumed_tariff(schedule);
  if (is_neutral(preset)) {
    out.rounding_step = preset.rounding_step;
    out.categories = preset.categories;
    std::erase_if(out.passengers, [](passenger_rate const& rate) {
      return rate.type != passenger_type::adult && rate.type != passenger_type::child;
    });
  }
  return out;
}

catalog_bundle with_preset(catalog_bundle bundle, catalog_preset const& preset) {
  if (is_neutral(preset)) {
    auto rules = rulebook::parse(preset.rules, "rules.toml");
    rules.bind(*bundle.schedule);
    bundle.rules = std::make_shared<rulebook const>(std::move(rules));
    bundle.prices = std::make_shared<tariff const>(assumed_tariff(*bundle.schedule, preset));
    bundle.formations = preset.formations;
    bundle.preset = preset_text(preset);
  }
  return bundle;
}

}  // namespace chepiao
