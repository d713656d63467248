#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "platform/base/enum_table.h"
#include "platform/base/instant.h"

namespace chepiao {

// What speaks for a program, or for somebody who takes seats from others without wanting to travel.
enum class risk_reason : std::uint8_t {
  instant_order,     // ordered within moments of signing in
  hasty_order,       // ordered at once after looking: nobody read the page
  even_pace,         // comes at even intervals
  limit_reached,     // ran into the limits of its account
  seats_returned,    // takes seats and gives most of them back
  seats_gathered,    // much of one departure is in the hands of a few who belong together
  challenge_failed,  // did not solve what people solve
  new_account,       // made a moment ago
};
constexpr auto kRiskReasons = kEnumCount<risk_reason>;

// How somebody's orders are treated, mildest first.
enum class risk_grade : std::uint8_t {
  served,
  challenged,  // after a challenge
  delayed,     // the answer waits
  slow_lane,   // after everybody else
  refused,     // for some time
};
constexpr auto kRiskGrades = kEnumCount<risk_grade>;

constexpr std::string_view name_of(risk_reason r) {
  constexpr auto kNames = std::to_array<std::string_view>({
      "instant_order",  "hasty_order",    "even_pace",        "limit_reached",
      "seats_returned", "seats_gathered", "challenge_failed", "new_account"});
  return enum_entry(kNames, r);
}
constexpr std::string_view name_of(risk_grade g) {
  constexpr auto kNames = std::to_array<std::string_view>({
      "served", "challenged", "delayed", "slow_lane", "refused"});
  return enum_entry(kNames, g);
}

// Each sign of a program gives points. They halve with time, so nobody is held to anything for
// long. No reason alone has more than its limit: it takes several to be refused.
struct risk_rules {
  struct weight {
    std::uint16_t points = 0;
    std::uint16_t limit = 0;
  };
  std::array<weight, kRiskReasons> weights = std::to_array({
      weight{30, 60},  // instant_order
      weight{15, 45},  // hasty_order
      weight{20, 60},  // even_pace
      weight{5, 40},   // limit_reached
      weight{20, 60},  // seats_returned
      weight{15, 45},  // seats_gathered
      weight{10, 40},  // challenge_failed
      weight{8, 8},    // new_account
  });
  // From so many points on.
  std::array<std::uint16_t, kRiskGrades> grades =
      std::to_array<std::uint16_t>({0, 40, 70, 100, 140});
  milliseconds half_life{30 * 60'000};

  // Where it begins to look like a program.
  milliseconds instant{2'000};          // from signing in to an order
  milliseconds hasty{700};              // from the last look to an order
  milliseconds same_page{250};          // one page asks several things at once
  milliseconds even_slack{20};          // two intervals are the same, give or take this or 2 %
  std::uint8_t even_intervals = 8;      // so many in a row
  std::uint16_t returned_free = 2;      // holds that everybody may let go
  std::uint16_t returned_per_kept = 2;  // and so many for each that was paid
  // Seats of one departure with one circle of accounts: so many at least, and that share.
  std::uint16_t gathered_seats = 20;
  std::uint16_t gathered_percent = 10;

  milliseconds proof_lasts{10 * 60'000};  // who solved a challenge is not asked again so soon
  std::size_t remembered_max = 131'072;   // accounts; 112 bytes each
};

}  // namespace chepiao
