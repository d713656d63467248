#include "catalog/import/gtfs_trip_index.h"

#include <algorithm>
#include <cstddef>

#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/position.h"
#include "platform/base/check.h"

namespace chepiao {

stop_index gtfs_trip_index::run::last_stop() const {
  return stop_index{static_cast<std::uint16_t>(calls.size() - 1)};
}

std::int32_t gtfs_trip_index::run::arrives_s(stop_index stop) const {
  auto const& c = calls[position(stop)];
  return c.arrives_s != kNoTime ? c.arrives_s : c.departs_s;
}

std::int32_t gtfs_trip_index::run::departs_s(stop_index stop) const {
  auto const& c = calls[position(stop)];
  return c.departs_s != kNoTime ? c.departs_s : c.arrives_s;
}

gtfs_trip_index::gtfs_trip_index(gtfs_feed const& feed,
                                 std::span<gtfs_added_run const> added,
                                 timetable_builder const& builder,
                                 timetable const& schedule)
    : trip_runs_(feed.trips.size()), routes_(feed.routes.size()), places_(feed.stops.size()) {
  for (auto const& source : added) {
    auto const id = builder.service_of(source.key);
    CHECK(id.has_value());
    runs_.push_back({.source = &source,
                     .row = &feed.trips[source.trip],
                     .calls = schedule.find(*id)->calls,
                     .trip = {.service = *id}});
  }
  std::ranges::stable_sort(runs_, {}, [](run const& each) { return each.trip.service; });
  auto days = std::vector<std::optional<std::uint32_t>>(feed.services.size());
  auto routes = std::uint32_t{0};
  for (auto i = std::uint32_t{0}; i < runs_.size(); ++i) {
    auto& each = runs_[i];
    auto& first = trip_runs_[each.source->trip];
    auto& route = routes_[each.row->route];
    auto& calendar_index = days[each.row->service];
    first = first.value_or(i);
    if (!route) {
      route = ++routes;
    }
    if (!calendar_index) {
      calendar_index = static_cast<std::uint32_t>(calendars_.size());
      calendars_.push_back(normalized(feed.services[each.row->service]));
    }
    each.trip.days = *calendar_index;
    each.trip.trip = *first + 1;
    each.trip.route = *route;
    number_places(feed, each);
  }
}

void gtfs_trip_index::number_places(gtfs_feed const& feed, run& each) {
  CHECK(each.source->stops.size() == each.calls.size());
  for (auto i = std::size_t{0}; i < each.calls.size(); ++i) {
    auto const stop = each.source->stops[i];
    places_[feed.stops[stop].station] = transfer_end{.station = each.calls[i].at};
    if (!places_[stop]) {
      places_[stop] = transfer_end{.station = each.calls[i].at, .platform = ++platforms_};
    }
    each.trip.platforms.push_back(places_[stop]->platform);
  }
}

}  // namespace chepiao
