#include "catalog/import/gtfs_stations.h"

#include <algorithm>
#include <map>
#include <utility>

#include "catalog/import/gtfs_input.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

// Stops of a feed, and the stations that they stand for.
struct stop_selection {
  std::vector<std::uint32_t> stops;
  std::vector<unmatched_station> stations;
};

class gtfs_station_reader {
 public:
  explicit gtfs_station_reader(gtfs_feed& feed) : feed_{feed}, first_calls_(feed.stops.size()) {
    for (auto const& c : feed.calls) {
      auto const time = c.departs_s != kNoTime ? c.departs_s : c.arrives_s;
      auto& first = first_calls_[c.stop];
      first =
          std::min(first.value_or(kDayLengthS), time == kNoTime ? kDayLengthS : time % kDayLengthS);
    }
  }

  bool is_called(std::uint32_t stop) const { return first_calls_[stop].has_value(); }

  stop_selection stations() const {
    auto members = std::map<std::uint32_t, std::vector<std::uint32_t>>{};
    for (auto i = std::uint32_t{0}; i < feed_.stops.size(); ++i) {
      members[feed_.stops[i].station].push_back(i);
    }
    auto out = stop_selection{};
    for (auto const& [parent, stops] : members) {
      if (std::ranges::any_of(stops, [this](std::uint32_t stop) { return is_called(stop); })) {
        out.stops.push_back(parent);
        out.stations.push_back(station_of(parent, stops));
      }
    }
    return out;
  }

  // A new parent may join stops that tickets and fares know as separate stations.
  void detach_former_stations(timetable const& previous, station_map const& decisions) {
    auto is_left_over = std::vector<bool>(previous.stations.size());
    for (auto const& run : previous.services) {
      for (auto const& c : run.calls) {
        is_left_over[position(c.at)] = true;
      }
    }
    for (auto const& match : match_stations(stations().stations, previous, decisions)) {
      if (match.same) {
        is_left_over[position(*match.same)] = false;
      }
    }
    auto platforms = stop_selection{};
    for (auto i = std::uint32_t{0}; i < feed_.stops.size(); ++i) {
      auto const parent = feed_.stops[i].station;
      if (is_called(i) && parent != i &&
          (decisions.contains(feed_.stops[i].id) || !decisions.contains(feed_.stops[parent].id))) {
        platforms.stops.push_back(i);
        platforms.stations.push_back(station_of(i, {i}));
      }
    }
    auto const matches = match_stations(platforms.stations, previous, decisions, is_left_over);
    for (auto i = std::size_t{0}; i < matches.size(); ++i) {
      auto& stop = feed_.stops[platforms.stops[i]];
      // Without a position, an id alone is too weak a reason to break up a station.
      auto const* const old = matches[i].same ? previous.find(*matches[i].same) : nullptr;
      if (decisions.contains(stop.id) ||
          (old != nullptr && ((old->location && stop.where) || old->name == stop.name))) {
        stop.name = platforms.stations[i].place.name;
        stop.zone = stop.zone.empty() ? feed_.stops[stop.station].zone : stop.zone;
        stop.station = platforms.stops[i];
      }
    }
  }

 private:
  unmatched_station station_of(std::uint32_t head, std::vector<std::uint32_t> const& stops) const {
    auto const& stop = feed_.stops[head];
    auto out = unmatched_station{.place = {}, .first_call_s = kDayLengthS};
    auto& made = out.place;
    made.code = stop.id;
    made.name = stop.name.empty() ? feed_.stops[stop.station].name : stop.name;
    made.name_en = stop.name_en;
    made.other_names = stop.other_names;
    made.zone = stop.zone == feed_.agencies[0].zone ? std::string{} : stop.zone;
    made.location = stop.where;
    made.address = stop.address;
    made.directions = stop.directions;
    for (auto const i : stops) {
      auto const& each = feed_.stops[i];
      if (i != head) {
        made.stop_ids.push_back(each.id);
      }
      if (!each.platform_code.empty()) {
        made.platform_codes.emplace(each.id, each.platform_code);
      }
      if (auto const first = first_calls_[i]) {
        made.location = made.location ? made.location : each.where;
        out.first_call_s = std::min(out.first_call_s, *first);
      }
    }
    std::ranges::sort(made.stop_ids);
    return out;
  }

  gtfs_feed& feed_;
  std::vector<std::optional<std::int32_t>> first_calls_;  // by stop; nothing: no trip calls there
};

}  // namespace

std::vector<std::optional<station_id>> add_gtfs_stations(gtfs_feed& feed,
                                                         timetable_builder& builder,
                                                         gtfs_input const& input,
                                                         import_options const& options,
                                                         timetable const* previous) {
  auto reader = gtfs_station_reader{feed};
  auto is_used = std::vector<bool>(feed.stops.size());
  for (auto const& c : feed.calls) {
    is_used[c.stop] = true;
    is_used[feed.stops[c.stop].station] = true;
  }
  for (auto i = std::uint32_t{0}; i < feed.stops.size(); ++i) {
    if (!is_used[i]) {
      input.report().ignore(
          {input.file_of("stops.txt"), feed.stops[i].line, "stop_without_calls", feed.stops[i].id});
    }
  }
  if (previous != nullptr) {
    reader.detach_former_stations(*previous, options.station_decisions);
  }
  auto [stops, stations] = reader.stations();
  auto const ids = builder.add_stations(std::move(stations), station_codes::of_catalog,
                                        options.station_decisions, input.report());
  auto out = std::vector<std::optional<station_id>>(feed.stops.size());
  for (auto i = std::size_t{0}; i < stops.size(); ++i) {
    out[stops[i]] = ids[i];
  }
  for (auto i = std::uint32_t{0}; i < feed.stops.size(); ++i) {
    out[i] = out[feed.stops[i].station];
  }
  return out;
}

}  // namespace chepiao
