#include "catalog/timetable/search.h"

#include <algorithm>
#include <memory>
#include <mutex>
#include <tuple>
#include <utility>

#include "catalog/timetable/place_index.h"
#include "catalog/timetable/timetable_index.h"

namespace chepiao {

place_index const& place_index_of(timetable const& t) {
  std::call_once(t.lookup->places_built, [&t] {
    t.lookup->places =
        std::make_shared<place_index const>(t.stations, t.lookup->calls, places_of(t));
  });
  return *t.lookup->places;
}

std::vector<station_id> find_stations(timetable const& t,
                                      std::string_view typed,
                                      std::size_t limit) {
  return place_index_of(t).search(typed, limit);
}

std::vector<station_id> busiest_stations(timetable const& t, std::size_t limit) {
  auto out = std::vector<station_id>{};
  for (auto i = std::size_t{0}; i < t.stations.size(); ++i) {
    auto const id = static_cast<station_id>(static_cast<std::uint32_t>(i));
    if (t.lookup->calls[i] > 0 && places_of(t).head_of(id) == id) {
      out.push_back(id);
    }
  }
  auto const calls = [&](station_id id) { return t.lookup->calls[std::to_underlying(id)]; };
  auto const kept = std::min(limit, out.size());
  std::ranges::partial_sort(out, out.begin() + static_cast<std::ptrdiff_t>(kept),
                            [&](station_id a, station_id b) {
                              return std::tuple{calls(b), a} < std::tuple{calls(a), b};
                            });
  out.resize(kept);
  return out;
}

namespace {

std::vector<station_id> stations_called(timetable const& t, std::string_view typed) {
  if (auto const by_code = t.station_by_code(typed)) {
    return {*by_code};
  }
  auto place = place_index_of(t).resolve(typed);
  if (place) {
    return std::move(place->stations);
  }
  auto const by_stop_id = std::ranges::find_if(t.stations, [&](station const& s) {
    return std::ranges::find(s.stop_ids, typed) != s.stop_ids.end();
  });
  if (by_stop_id == t.stations.end()) {
    return {};
  }
  return {station_id{static_cast<std::uint32_t>(by_stop_id - t.stations.begin())}};
}

}  // namespace

std::vector<station_id> resolve_place(timetable const& t, std::string_view typed) {
  auto const called = stations_called(t, typed);
  auto out = called;
  for (auto const id : called) {
    for (auto const member : places_of(t).members_of(id)) {
      if (std::ranges::find(out, member) == out.end()) out.push_back(member);
    }
  }
  return out;
}

}  // namespace chepiao
