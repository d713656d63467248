#pragma once

#include <cstdint>
#include <optional>
#include <unordered_map>

#include "catalog/fare/tariff.h"

namespace chepiao {

// The lowest public fare of legs, for comparing thousands of them in one search. Those that the
// tariff cannot tell apart are priced once. For one thread; its arguments outlive it.
class lowest_leg_prices {
 public:
  lowest_leg_prices(tariff const&, timetable const&);

  std::optional<minor_units> operator()(departure_id, stop_index from, stop_index to);

 private:
  struct ride_key {
    std::size_t kind_and_route = 0;  // hashed
    std::uint32_t formation = 0;
    station_id from{};
    station_id to{};
    std::int32_t distance_m = 0;
    tariff const* tables = nullptr;

    bool operator==(ride_key const&) const = default;
  };
  struct ride_hash {
    std::size_t operator()(ride_key const&) const noexcept;
  };

  std::optional<minor_units> look_up(departure_id, stop_index from, stop_index to) const;

  tariff const& prices_;
  timetable const& schedule_;
  bool depends_on_departure_;
  std::unordered_map<ride_key, std::optional<minor_units>, ride_hash> known_;
};

}  // namespace chepiao
