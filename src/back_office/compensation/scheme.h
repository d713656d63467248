#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/result.h"

namespace chepiao::compensation {

enum class delay_cause : std::uint8_t { technical, staffing, traffic, weather, third_party, other };
inline constexpr auto kDelayCauseNames = std::to_array<std::string_view>(
    {"technical", "staffing", "traffic", "weather", "third_party", "other"});

// A journey that is less late has no claim and no certificate.
constexpr auto kLateFrom = seconds{5 * 60};

// The operator's terms of compensation for delays.
struct scheme {
  struct band {
    std::int32_t minutes = 0;  // from this delay on
    std::int32_t percent = 0;  // of the price
    friend bool operator==(band const&, band const&) = default;
  };
  struct pass_share {
    std::int32_t days = 0;   // a pass that is valid for at least so many
    std::int32_t rides = 0;  // counts as so many journeys
    friend bool operator==(pass_share const&, pass_share const&) = default;
  };

  bool is_enabled = false;
  bool is_automatic = false;
  bool measures_departure = false;  // instead of the arrival
  bool ignores_announced = false;   // the delay that was announced at the purchase
  std::int32_t claim_days = 28;     // after the arrival
  minor_units minimum{};            // for one passenger's journey
  std::vector<band> bands{};        // rising
  std::vector<delay_cause> excused{};
  std::vector<pass_share> pass_shares{};  // rising

  std::int32_t percent_for(milliseconds delay) const;
  // 0: such a pass gets nothing.
  std::int32_t rides_of_pass(std::int32_t days) const;
  friend bool operator==(scheme const&, scheme const&) = default;
};

// Checks how the values go together. Refusal: invalid_field.
result<void> check_scheme(scheme const&);

// Starting points for an operator who sells in this currency, by their codes.
std::vector<std::pair<std::string_view, scheme>> example_schemes(currency);

}  // namespace chepiao::compensation
