#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sim/terms.h"
#include "test/support/small_world.h"

namespace chepiao::sim {

constexpr auto kLines = std::uint32_t{4};

// The railway of all seeds: as the product is given it, and as plain numbers for the model.
class railway {
 public:
  railway();

  // `quotas` as policies() makes them of the terms; outlives whoever sells by them.
  selling_rules rules(terms const&, quota_policies const* quotas) const;
  // Null: there are none.
  std::unique_ptr<quota_policies const> policies(terms const&) const;

  static std::uint16_t stops(service_id);
  // Which station that is: two lines share some of theirs.
  static std::uint32_t station(service_id, std::uint16_t stop);
  // 0: no such class on the line.
  static std::uint16_t seats(service_id, place_class_id);
  // Of the seats of a class, so many may stand, as far as the terms allow.
  static constexpr auto kStandingPercent = std::uint8_t{30};
  instant departs(departure_id, std::uint16_t stop) const;
  instant arrives(departure_id, std::uint16_t stop) const;
  // Of the line, and of its coaches.
  static char const* name(std::uint32_t line);
  // Have the coaches of the line a seat of this name in the class?
  static bool has_seat(std::uint32_t line,
                       place_class_id,
                       std::string const& coach,
                       std::string const& label);
  // Of the seat with this index, "03B".
  static std::string const& label(std::uint64_t seat);

 private:
  test::small_world world_;
  tariff dear_;  // twice the price
};

// The calendar day in Shanghai.
service_day day_of(instant);
instant day_starts(service_day);

}  // namespace chepiao::sim
