#include "catalog/routing/planner_network.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

constexpr auto kSecondsOfDay = std::int32_t{86'400};

using station_pairs = std::vector<std::pair<std::uint32_t, std::uint32_t>>;

void add_stops(planner_network& out,
               service const& s,
               station_pairs& boarding,
               station_pairs& alighting) {
  auto const run = static_cast<std::uint32_t>(out.runs.size());
  auto const first = static_cast<std::uint32_t>(out.stops.size());
  for (auto i = std::size_t{0}; i < s.calls.size(); ++i) {
    auto const& c = s.calls[i];
    auto const station = static_cast<std::uint32_t>(position(c.at));
    auto const made =
        planner_network::stop{.station = station,
                              .arrives_s = c.arrives_s != kNoTime ? c.arrives_s : c.departs_s,
                              .departs_s = c.departs_s != kNoTime ? c.departs_s : c.arrives_s,
                              .boards = c.boards && i + 1 < s.calls.size(),
                              .alights = c.alights && i > 0};
    if (made.boards) {
      boarding.emplace_back(station, run);
    }
    if (made.alights) {
      alighting.emplace_back(station, run);
    }
    out.days_max = std::max(out.days_max, made.departs_s / kSecondsOfDay + 1);
    out.stops.push_back(made);
  }
  out.runs.push_back({.service = s.id,
                      .zone = s.zone,
                      .days = s.days,
                      .first = first,
                      .end = static_cast<std::uint32_t>(out.stops.size())});
}

void sort_unique(station_pairs& list) {
  std::ranges::sort(list);
  auto const doubles = std::ranges::unique(list);
  list.erase(doubles.begin(), doubles.end());
}

// Every pair of stations between which the rules allow a change.
station_pairs pairs_of(timetable const& t, change_rules const& rules) {
  auto out = station_pairs{};
  auto cities = std::map<std::string_view, std::vector<std::uint32_t>>{};
  for (auto i = std::uint32_t{0}; i < t.stations.size(); ++i) {
    out.emplace_back(i, i);
    if (!t.stations[i].city.empty()) {
      cities[t.stations[i].city].push_back(i);
    }
  }
  for (auto const& [name, stations] : cities) {
    for (auto const from : stations) {
      for (auto const to : stations) {
        out.emplace_back(from, to);
      }
    }
  }
  for (auto const& row : rules.rows) {
    if (position(row.from) < t.stations.size() && position(row.to) < t.stations.size()) {
      out.emplace_back(position(row.from), position(row.to));
    }
  }
  sort_unique(out);
  return out;
}

}  // namespace

planner_network::planner_network(timetable const& t, change_rules const& rules) {
  auto boards = station_pairs{};
  auto alights = station_pairs{};
  for (auto const& s : t.services) {
    if (!s.calls.empty()) {
      add_stops(*this, s, boards, alights);
    }
  }
  // A run may call twice at a station.
  sort_unique(boards);
  sort_unique(alights);
  boarding = {t.stations.size(), boards};
  alighting = {t.stations.size(), alights};
  auto out = std::vector<std::pair<std::uint32_t, way>>{};
  auto in = std::vector<std::pair<std::uint32_t, way>>{};
  for (auto const& [from, to] : pairs_of(t, rules)) {
    auto const least = rules.least(t, station_id{from}, station_id{to});
    if (least) {
      auto const least_s = static_cast<std::int32_t>(least->count());
      out.emplace_back(from, way{to, least_s});
      in.emplace_back(to, way{from, least_s});
    }
  }
  onward = {t.stations.size(), out};
  inward = {t.stations.size(), in};
}

std::size_t planner_network::bytes() const {
  return runs.capacity() * sizeof(run) + stops.capacity() * sizeof(stop) + onward.bytes() +
         inward.bytes() + boarding.bytes() + alighting.bytes();
}

}  // namespace chepiao
