#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// What the positions of stations say: which are one place, and between which one can walk
// (docs/guide/station-search.md, "Places"). Stations without a position or a service stand alone.
class station_places {
 public:
  struct walk {
    station_id to{};
    seconds time{};
  };

  station_places() = default;
  // `calls` says for each station how many services call there.
  station_places(std::span<station const>, std::span<std::uint32_t const> calls);

  // The station that stands for its place: the busiest.
  station_id head_of(station_id) const;
  // Those of its place, in order of id.
  std::vector<station_id> members_of(station_id) const;
  std::span<walk const> walks_from(station_id) const;
  std::optional<seconds> walk_between(station_id, station_id) const;
  // For a station that has a namesake elsewhere: the nearest one with another name.
  std::optional<station_id> landmark_of(station_id) const;

 private:
  struct entry {
    station_id head{};
    std::vector<station_id> members;  // of a head with others
    std::vector<walk> walks;
    std::optional<station_id> landmark;
  };

  void join(station_id, station_id, std::span<std::uint32_t const> calls);
  void find_landmarks(std::span<station const>, std::span<station_id const> by_latitude);

  std::vector<entry> entries_;  // by station
};

// The station with this code, or else the one that had it before.
std::optional<station_id> station_ever_called(timetable const&, std::string const& code);

// A station's address and directions in one line; empty if it has neither.
std::string boarding_point_text(timetable const&, station_id);

// Those of a timetable.
station_places const& places_of(timetable const&);

}  // namespace chepiao
