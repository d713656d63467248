#include "catalog/routing/planner_network.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "catalog/timetable/position.h"
#include "catalog/timetable/station_places.h"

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
                      .end = static_cast<std::uint32_t>(out.stops.size()),
                      .keeps_clock_time = s.keeps_clock_time});
}

void sort_unique(station_pairs& list) {
  std::ranges::sort(list);
  auto const doubles = std::ranges::unique(list);
  list.erase(doubles.begin(), doubles.end());
}

// The pairs of stations where a train continues as another, sorted.
station_pairs linked_pairs(timetable const& t) {
  auto out = station_pairs{};
  if (!t.transfers) {
    return out;
  }
  auto const station = [&](std::uint32_t trip, stop_index stop) {
    return position(t.find(t.transfers->trips[trip].service)->calls[position(stop)].at);
  };
  for (auto const& link : t.transfers->links) {
    out.emplace_back(station(link.from, link.from_stop), station(link.to, link.to_stop));
  }
  sort_unique(out);
  return out;
}

// Every pair of stations between which a change may be possible.
station_pairs pairs_of(timetable const& t, change_rules const& rules, station_pairs const& linked) {
  auto out = linked;
  if (t.transfers) {
    for (auto const& rule : t.transfers->rules) {
      out.emplace_back(position(rule.from.station), position(rule.to.station));
    }
  }
  auto cities = std::map<std::string_view, std::vector<std::uint32_t>>{};
  for (auto i = std::uint32_t{0}; i < t.stations.size(); ++i) {
    out.emplace_back(i, i);
    for (auto const& walk : places_of(t).walks_from(station_id{i})) {
      out.emplace_back(i, position(walk.to));
    }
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

std::int32_t whole_seconds(seconds time) {
  return static_cast<std::int32_t>(time.count());
}

// Leaves `station` to the caller.
planner_network::way way_between(
    timetable const& t, change_rules const& rules, station_id from, station_id to, bool has_links) {
  auto const general = rules.least(t, from, to);
  auto out = planner_network::way{.has_links = has_links};
  out.general_s = general ? whole_seconds(*general) : planner_network::kNever;
  out.least_s = has_links ? 0 : out.general_s;
  if (!t.transfers || rules.row_for(from, to) != nullptr) {
    return out;
  }
  for (auto const& rule : t.transfers->rules_between(from, to)) {
    out.has_train_rules = out.has_train_rules || !rule.is_general();
    out.least_s = std::min(out.least_s, rule.time_s(whole_seconds(rules.default_for(t, from, to))));
  }
  return out;
}

}  // namespace

static_assert(planner_network::kNever == transfer_rule::kForbidden);

planner_network::planner_network(timetable const& t, change_rules const& given)
    : schedule{t}, rules{given} {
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
  auto const linked = linked_pairs(t);
  for (auto const& [from, to] : pairs_of(t, rules, linked)) {
    auto made = way_between(t, rules, station_id{from}, station_id{to},
                            std::ranges::binary_search(linked, std::pair{from, to}));
    if (made.least_s != kNever) {
      made.station = to;
      out.emplace_back(from, made);
      made.station = from;
      in.emplace_back(to, made);
    }
  }
  onward = {t.stations.size(), out};
  inward = {t.stations.size(), in};
}

std::int32_t planner_network::least_s(way const& along,
                                      train_stop arrival,
                                      train_stop departure) const {
  if (along.has_links && stays_on_board(schedule, arrival, departure)) {
    return 0;
  }
  if (!along.has_train_rules) {
    return along.general_s;
  }
  auto const& table = *schedule.transfers;
  auto const from = table.end_at(schedule, arrival);
  auto const to = table.end_at(schedule, departure);
  return table
      .minimum_s(from, to, whole_seconds(rules.default_for(schedule, from.station, to.station)))
      .value_or(along.general_s);
}

std::size_t planner_network::bytes() const {
  return runs.capacity() * sizeof(run) + stops.capacity() * sizeof(stop) + onward.bytes() +
         inward.bytes() + boarding.bytes() + alighting.bytes();
}

}  // namespace chepiao
