#include "catalog/import/gtfs_selection.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include <fmt/format.h>

#include "catalog/import/gtfs_input.h"

namespace chepiao {
namespace {

std::string agency_list(gtfs_feed const& feed) {
  constexpr auto kListedMax = std::size_t{20};
  auto names = std::vector<std::string>{};
  for (auto const& each : feed.agencies.all()) {
    names.push_back(fmt::format("{} ({})", each.id, each.name));
  }
  if (names.size() > kListedMax) {
    names.resize(kListedMax + 1);
    names.back() = "...";
  }
  return fmt::format("{}", fmt::join(names, ", "));
}

}  // namespace

std::vector<std::uint32_t> choose_agencies(gtfs_feed& feed,
                                           std::span<chosen_agency const> chosen,
                                           gtfs_input const& input) {
  auto is_chosen = std::vector<bool>(feed.agencies.size(), chosen.empty());
  for (auto const& wanted : chosen) {
    // A name counts for more than an id, which the next edition may give to another agency.
    auto const likeness = [&](gtfs_agency const& each) {
      return (each.name == wanted.name ? 2 : 0) + (each.id == wanted.id ? 1 : 0);
    };
    auto const best = std::ranges::max(feed.agencies.all() | std::views::transform(likeness));
    if (best == 0) {
      throw unusable_feed{"unknown_agency",
                          fmt::format("{} has no agency {}; it has {}", input.file_of("agency.txt"),
                                      wanted.name, agency_list(feed))};
    }
    for (auto i = std::uint32_t{0}; i < is_chosen.size(); ++i) {
      is_chosen[i] = is_chosen[i] || likeness(feed.agencies[i]) == best;
    }
  }
  for (auto i = std::uint32_t{0}; i < feed.trips.size(); ++i) {
    auto& trip = feed.trips[i];
    trip.is_left_out = !is_chosen[feed.routes[trip.route].agency];
    if (trip.is_left_out) {
      input.report().ignore({input.file_of("trips.txt"), trip.line, "other_agency", trip.id});
    }
  }
  std::erase_if(feed.calls,
                [&](gtfs_call const& each) { return feed.trips[each.trip].is_left_out; });
  auto out = std::vector<std::uint32_t>{};
  for (auto i = std::uint32_t{0}; i < is_chosen.size(); ++i) {
    if (is_chosen[i]) out.push_back(i);
  }
  return out;
}

std::map<std::string, stored_decision, std::less<>> settle_station_map(gtfs_feed const& feed,
                                                                       timetable const* previous,
                                                                       import_options& options,
                                                                       import_report& report) {
  for (auto const& [id, row] : options.stored_decisions) {
    auto const stop = feed.stops.find(id);
    if (stop && feed.stops[*stop].name == row.name && previous != nullptr &&
        previous->station_by_code(row.station)) {
      options.station_decisions.emplace(id, row.station);
    }
  }
  auto out = std::map<std::string, stored_decision, std::less<>>{};
  for (auto const& [id, station] : options.station_decisions) {
    auto const stop = feed.stops.find(id);
    if (!stop) {
      note_unused_station_row(id, report);
    } else if (!station.empty()) {  // a new station is new only once
      out.emplace(id, stored_decision{feed.stops[*stop].name, station});
    }
  }
  return out;
}

}  // namespace chepiao
