#pragma once

#include <compare>
#include <cstdint>
#include <limits>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"

namespace chepiao {

// One stop of one departure.
struct train_stop {
  departure_id departure;
  stop_index stop{};
};

// A trip of the feed. Several trips on different days may form one service, and rules tell them
// apart. Trips, routes and platforms are numbers from 1 that only have to be equal or different.
struct transfer_trip {
  service_id service{};
  std::uint32_t days = 0;  // index into transfer_table::calendars
  std::uint32_t trip = 0;  // shared by the departures of a frequency-based trip
  std::uint32_t route = 0;
  std::vector<std::uint32_t> platforms{};  // by call, 0 for none; empty when no rule names one
};

// The arriving or departing side of a transfer. In a rule, 0 matches anything, and a trip is given
// without its route.
struct transfer_end {
  station_id station{};
  std::uint32_t platform = 0;
  std::uint32_t route = 0;
  std::uint32_t trip = 0;
  friend auto operator<=>(transfer_end const&, transfer_end const&) = default;
};

// The minimum time between an arrival and a departure.
struct transfer_rule {
  static constexpr std::int32_t kDefaultTime = -1;  // possible, in the operator's default time
  static constexpr std::int32_t kMinimumMaxS = 86'400;
  static constexpr std::int32_t kForbidden = std::numeric_limits<std::int32_t>::max();

  transfer_end from;
  transfer_end to;
  std::int32_t minimum_s = kDefaultTime;

  std::int32_t time_s(std::int32_t default_s) const {
    return minimum_s == kDefaultTime ? default_s : minimum_s;
  }
  // Whether it applies to all trains and platforms of its stations.
  bool is_general() const {
    return from == transfer_end{from.station} && to == transfer_end{to.station};
  }
};

// A vehicle that continues as another trip, with its passengers on board.
struct through_link {
  std::uint32_t from = 0;  // indices into transfer_table::trips
  std::uint32_t to = 0;
  stop_index from_stop{};
  stop_index to_stop{};
  bool next_day = false;  // `to` belongs to the service day after that of `from`
  // Calendars on whose days, counted for `from`, the vehicle does something else.
  std::vector<std::uint32_t> unless{};
};

// A feed's transfer rules and through services. The look-ups require that sort() was called.
struct transfer_table {
  std::vector<calendar> calendars;
  std::vector<transfer_trip> trips;  // in order of service
  std::vector<transfer_rule> rules;
  std::vector<through_link> links;

  // Orders the rules and links.
  void sort();

  // The side of a transfer that this stop is, with the trip that runs on its day.
  transfer_end end_at(timetable const&, train_stop) const;

  // The minimum time by the most specific rule, in the order of the GTFS specification and then by
  // the number of platforms named; of equally specific rules, the strictest. kForbidden where the
  // transfer is not possible, and nothing where no rule applies.
  std::optional<std::int32_t> minimum_s(transfer_end const& from,
                                        transfer_end const& to,
                                        std::int32_t default_s) const;

  std::span<transfer_rule const> rules_between(station_id from, station_id to) const;

  // The index of the trip that the service is on that day.
  std::optional<std::uint32_t> trip_of(departure_id) const;
};

// A feed's rules for a trip refer to its stops by position, so they end when those change.
void drop_transfers(timetable&, std::set<service_id> const& rerouted);

// Whether a passenger who arrives at one stop continues from the other in the same vehicle.
bool stays_on_board(timetable const&, train_stop arrival, train_stop departure);

}  // namespace chepiao
