#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/inventory/free_view.h"
#include "sales/inventory/stretch.h"

namespace chepiao {

// The demand that is expected for one pair of stops in one class.
struct expected_demand {
  stretch stops;
  std::vector<double> by_day;  // requests; index 0 is the last 24 hours before departure
};

// The bid prices of one class on one departure: for each segment, what its last free seat is
// expected to earn if it is kept, by time left and seats left. A journey is sold if its fare covers
// the sum over its segments.
//
// The constructor does all the floating-point work. The rest is integer arithmetic on constant
// tables, so the engine and readers get the same answers, and prices follow every sale at once.
class bid_prices {
 public:
  // Prices depend on the time only in steps of this length, counted back from departure.
  static constexpr auto kStep = seconds{3600};

  // `fares` has the adult fare of each pair of stops, at fare_position(); 0: none, always admitted.
  bid_prices(std::uint16_t segments,
             std::uint16_t seats,
             std::vector<minor_units> fares,
             std::span<expected_demand const>);

  static std::size_t fare_position(std::uint16_t segments, stretch);

  // How many seats may be sold for the stretch now; at most those that are free.
  std::uint16_t admitted(free_view const&, stretch, seconds before_departure) const;

 private:
  using table = std::vector<std::int64_t>;  // by segment, whole days left (0 to days_), level

  std::int64_t price(table const&,
                     std::size_t segment,
                     std::int64_t steps_left,
                     std::size_t free) const;
  std::int64_t price_on_day(table const&,
                            std::size_t segment,
                            std::size_t day,
                            std::size_t free) const;

  std::uint16_t segments_;
  std::size_t days_ = 0;
  std::vector<minor_units> fares_;
  std::vector<std::size_t> levels_;  // the numbers of free seats at which prices are stored
  table prices_;
  table floors_;  // what any journey over the segment must pay at least
};

}  // namespace chepiao
