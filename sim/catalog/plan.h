#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/event/itinerary.h"
#include "sales/live_catalog/catalog_snapshot.h"

// A catalog version as plain values for the model, and its conversion to what the engine is given.

namespace chepiao::sim::catalog {

constexpr auto kDays = 3;  // on which trains can run, from the day of kStart
constexpr auto kClasses = std::uint8_t{2};
constexpr auto kRefundPercent = 20;
constexpr auto kChangePercent = 10;
constexpr auto kJourneyLegsMax = 4;

struct stop_plan {
  station_id station{};
  std::int32_t arrives_s = 0;  // after midnight
  std::int32_t departs_s = 0;
  bool is_served = true;  // false: passengers may neither board nor alight
  friend bool operator==(stop_plan const&, stop_plan const&) = default;
};

// The only coach of a class. Its seats are named from `first_label` on.
struct coach_plan {
  std::string number;
  std::uint16_t seats = 0;  // 0: the formation lacks the class
  std::uint16_t first_label = 0;
  friend bool operator==(coach_plan const&, coach_plan const&) = default;

  std::string const& label(std::uint16_t seat) const;
};

struct formation_plan {
  std::string name;
  std::array<coach_plan, kClasses> coaches;  // by class
};

struct service_plan {
  std::string number;
  std::vector<stop_plan> stops;  // empty: the service was removed
  std::uint32_t formation = 0;
  std::array<bool, kDays> days{};

  bool boards(std::size_t stop) const { return stop + 1 < stops.size() && stops[stop].is_served; }
  bool alights(std::size_t stop) const { return stop > 0 && stops[stop].is_served; }
  station_id station(stop_index stop) const { return stops.at(std::to_underlying(stop)).station; }
  // The first stop at the station.
  std::optional<stop_index> stop_at(station_id) const;
  // Whether passengers can travel between the stations within these stops.
  bool serves(station_id from, station_id to, std::size_t first, std::size_t last) const;
};

struct plan {
  std::vector<std::string> station_names;
  std::vector<formation_plan> formations;
  std::vector<service_plan> services;  // by id
  std::int64_t minor_per_segment = 1000;
  std::uint8_t standing_percent = 0;  // of the first class in the list
  seconds fee_free_shift{};

  // Null if it does not run.
  service_plan const* running(departure_id) const;
  // The departure that runs this train number on the day.
  std::optional<departure_id> numbered(std::string const& number, service_day) const;
  formation_plan const* formation_called(std::string const& name) const;
  // With this plan's station names; the train may be that of another plan.
  leg_facts leg(departure_id, service_plan const&, stop_index from, stop_index to) const;
};

service_day first_day();
instant time_on(service_day, std::int32_t seconds_after_midnight);

// `serial` is unique within a seed and becomes the digest, by which the model finds the plan again.
shared_catalog snapshot_of(plan const&, catalog_version, std::size_t serial);
std::size_t serial_of(digest256 const&);

std::string to_text(plan const&);

}  // namespace chepiao::sim::catalog
