#pragma once

#include <cstdint>
#include <optional>
#include <tuple>
#include <unordered_map>

#include <boost/container_hash/hash.hpp>

#include "catalog/fare/tariff.h"

namespace chepiao {

// The lowest public fare of legs, for comparing thousands of them in one search. Those that the
// tariff cannot tell apart are priced once. For one thread; its arguments outlive it.
class lowest_leg_prices {
 public:
  lowest_leg_prices(tariff const&, timetable const&);

  std::optional<minor_units> operator()(departure_id, stop_index from, stop_index to);

 private:
  // The kind and route, formation, stations, distance and price tables.
  using ride_key =
      std::tuple<std::size_t, std::uint32_t, station_id, station_id, std::int32_t, tariff const*>;

  std::optional<minor_units> look_up(departure_id, stop_index from, stop_index to) const;

  tariff const& prices_;
  timetable const& schedule_;
  bool depends_on_departure_;
  std::unordered_map<ride_key, std::optional<minor_units>, boost::hash<ride_key>> known_;
};

}  // namespace chepiao
