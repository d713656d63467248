#include "back_office/compensation/scheme.h"

#include <chrono>
#include <cstddef>
#include <string>

namespace chepiao::compensation {

std::int32_t scheme::percent_for(milliseconds delay) const {
  auto out = 0;
  for (auto const& each : bands) {
    if (delay >= std::chrono::minutes{each.minutes}) out = each.percent;
  }
  return out;
}

std::int32_t scheme::rides_of_pass(std::int32_t days) const {
  auto out = 0;
  for (auto const& each : pass_shares) {
    if (days >= each.days) out = each.rides;
  }
  return out;
}

result<void> check_scheme(scheme const& terms) {
  auto const refuse_row = [](std::string const& list, std::size_t index, char const* field) {
    return refuse(refusal_code::invalid_field, list + "[" + std::to_string(index) + "]." + field);
  };
  if (terms.is_enabled && terms.bands.empty()) return refuse(refusal_code::invalid_field, "bands");
  for (auto i = std::size_t{1}; i < terms.bands.size(); ++i) {
    auto const& before = terms.bands[i - 1];
    if (terms.bands[i].minutes <= before.minutes) return refuse_row("bands", i, "minutes");
    if (terms.bands[i].percent < before.percent) return refuse_row("bands", i, "percent");
  }
  for (auto i = std::size_t{1}; i < terms.pass_shares.size(); ++i) {
    if (terms.pass_shares[i].days <= terms.pass_shares[i - 1].days) {
      return refuse_row("pass_shares", i, "days");
    }
  }
  return {};
}

std::vector<std::pair<std::string_view, scheme>> example_schemes(currency money) {
  auto const seasons = std::vector<scheme::pass_share>{{1, 2}, {7, 10}, {28, 40}, {365, 464}};
  return {{"eu_rail",
           {.is_enabled = true,
            .ignores_announced = true,
            .claim_days = 90,
            .minimum = minor_units{money.text() == "EUR" ? 400 : 0},
            .bands = {{60, 25}, {120, 50}},
            .excused = {delay_cause::weather, delay_cause::third_party},
            .pass_shares = seasons}},
          {"eu_coach",
           {.is_enabled = true,
            .measures_departure = true,
            .claim_days = 90,
            .bands = {{121, 50}},
            .pass_shares = seasons}},
          {"delay_repay",
           {.is_enabled = true,
            .claim_days = 28,
            .bands = {{15, 25}, {30, 50}, {60, 100}},
            .pass_shares = seasons}}};
}

}  // namespace chepiao::compensation
