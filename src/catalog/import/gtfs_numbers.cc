#include "catalog/import/gtfs_numbers.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "catalog/import/gtfs_value.h"

namespace chepiao {
namespace {

std::string without_spaces(std::string text) {
  std::erase(text, ' ');
  return text;
}

// One trip called by an internal id makes ids useless for all: half of the numbers would be
// guesses.
bool trip_ids_are_numbers(gtfs_feed const& feed) {
  return std::ranges::all_of(feed.trips.all(), [](gtfs_trip const& trip) {
    return !trip.short_name.empty() || looks_like_public_number(trip.id);
  });
}

// Ids that an earlier edition of the feed did not use as numbers do not become numbers by being
// counted again from 1. Keys with '@' are of frequency-based trips, whose numbers are always
// assumed.
bool had_internal_ids(gtfs_feed const& feed, timetable const& previous) {
  auto names = std::set<std::string_view>{};
  for (auto const& stop : feed.stops.all()) {
    names.insert(stop.name);
  }
  auto const is_in_feed = [&](call const& c) {
    auto const& place = *previous.find(c.at);
    return names.contains(place.name) || feed.stops.find(place.code);
  };
  return std::ranges::any_of(previous.services, [&](service const& s) {
    return !s.calls.empty() && s.number_assumed && !s.key.contains('@') &&
           std::ranges::all_of(s.calls, is_in_feed);
  });
}

}  // namespace

gtfs_numbers::gtfs_numbers(gtfs_feed const& feed, timetable const* previous)
    : feed_{feed},
      ids_are_numbers_{trip_ids_are_numbers(feed) &&
                       (previous == nullptr || !had_internal_ids(feed, *previous))} {
  // A train number occurs once a day on its route, and is not the name of the route.
  auto seen = std::set<std::tuple<std::uint32_t, std::uint32_t, std::string_view>>{};
  for (auto const& trip : feed.trips.all()) {
    auto const& headsign = trip.headsign_number;
    if (!headsign.empty() &&
        (!seen.emplace(trip.route, trip.service, headsign).second ||
         without_spaces(headsign) == without_spaces(feed.routes[trip.route].name))) {
      not_numbers_.insert(headsign);
    }
  }
}

gtfs_numbers::number gtfs_numbers::of(gtfs_trip const& trip) const {
  if (!trip.short_name.empty()) {
    return {.text = trip.short_name, .family = "number " + trip.short_name};
  }
  auto const& route = feed_.routes[trip.route];
  auto const family = ids_are_numbers_ ? "number " + trip.id : "route " + route.id;
  if (!trip.headsign_number.empty() && !not_numbers_.contains(trip.headsign_number)) {
    return {.text = trip.headsign_number, .from_headsign = true, .family = family};
  }
  if (ids_are_numbers_) {
    return {.text = trip.id, .family = family, .from_id = true};
  }
  return {.text = fmt::format("{} {}", route.name, trip.id),
          .assumed = true,
          .family = family,
          .from_id = true};
}

}  // namespace chepiao
