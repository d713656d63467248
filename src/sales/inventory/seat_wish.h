#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include <boost/container/static_vector.hpp>

#include "platform/base/enum_table.h"
#include "platform/base/result.h"
#include "sales/inventory/seat_place.h"

namespace chepiao {

// The most people who are seated at once.
constexpr auto kTogetherMax = std::size_t{16};

// What a party would like. Either letters, or numbers of places by kind.
struct seat_wish {
  struct lettered {
    std::uint8_t row = 1;  // 1 or 2: in the same row or in the next one, of one coach
    char letter = 'A';
    friend bool operator==(lettered const&, lettered const&) = default;
  };
  enum class force : std::uint8_t {
    best_effort,  // where it cannot be met, any seats
    strictly,     // where it cannot be met, none
  };

  // The n-th is for the n-th of the party. A wish may name fewer letters than there are people.
  boost::container::static_vector<lettered, kTogetherMax> letters;
  // At least so many of each kind, by place_kind. Those of `middle` may be middle berths as well.
  std::array<std::uint8_t, kEnumCount<place_kind>> kinds{};
  std::uint8_t same_coach = 0;  // 1: all in one coach
  place_facing facing = place_facing::unknown;
  force how = force::best_effort;

  std::uint8_t of(place_kind k) const { return kinds[static_cast<std::size_t>(k)]; }
  bool is_empty() const;
  friend bool operator==(seat_wish const&, seat_wish const&) = default;
};

// Words apart by blanks or commas, in any order and letter case:
//   1A 1B 2F, also 1A1B2F      letters in relative rows 1 and 2, each once
//   window middle aisle        a seat of that kind; window=2 for two of them
//   lower middle upper         a berth likewise; lower=0 wishes nothing
//   together                   all in one coach
//   forward backward           facing that way, where the plan knows it
//   strictly                   rather no seats than others
// Refuses invalid_field: another word, a place twice, letters and kinds in one wish, a number above
// kTogetherMax. No words are no wish.
result<seat_wish> parse_seat_wish(std::string_view text);

}  // namespace chepiao
