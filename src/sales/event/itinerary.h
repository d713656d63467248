#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

// Copies of timetable data. They let an order show what was sold after the timetable has changed.

namespace chepiao {

struct station_facts {
  station_id id{};
  std::string code;
  std::string name;
  std::string name_en;  // as shown in English: english_name() of the timetable
  friend bool operator==(station_facts const&, station_facts const&) = default;
};

struct itinerary_stop {
  station_facts station;
  std::int32_t arrives_s = 0;  // after dated_itinerary::day_start; both times are always set
  std::int32_t departs_s = 0;
  std::int32_t arrival_offset_s = 0;  // of local time from UTC
  std::int32_t departure_offset_s = 0;
  bool boards = true;
  bool alights = true;
  friend bool operator==(itinerary_stop const&, itinerary_stop const&) = default;
};

// The numbers, stops and times of a departure. It has no date, so that departures can share it.
struct itinerary {
  std::vector<std::string> numbers;
  std::string kind;
  std::vector<itinerary_stop> stops;
  friend bool operator==(itinerary const&, itinerary const&) = default;
};

struct dated_itinerary {
  instant day_start{};
  itinerary run;
  friend bool operator==(dated_itinerary const&, dated_itinerary const&) = default;
};

struct leg_end {
  station_facts station;
  instant at{};
  seconds utc_offset{};
  friend bool operator==(leg_end const&, leg_end const&) = default;
};

// One train from one station to another, with its scheduled times.
struct leg_facts {
  departure_id departure;
  std::vector<std::string> numbers;
  std::string kind;
  leg_end from;
  leg_end to;
  friend bool operator==(leg_facts const&, leg_facts const&) = default;
};

// Requires that both stops exist.
leg_facts leg_of(departure_id, itinerary const&, instant day_start, stop_index from, stop_index to);

// Whether a passenger would see no difference: the same numbers, stations and times. Departure ids
// and station names may differ.
bool is_same_journey(leg_facts const&, leg_facts const&);

// The numbers as they are shown: "D48/D49".
std::string train_title(std::vector<std::string> const& numbers);

}  // namespace chepiao
