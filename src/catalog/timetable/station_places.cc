#include "catalog/timetable/station_places.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <iterator>
#include <limits>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "catalog/timetable/great_circle.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/timetable_index.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

constexpr auto kNamesakeReachM = 1000.0;
constexpr auto kAcrossTheRoadM = 150.0;
constexpr auto kWalkMaxM = 400.0;
// 1.2 m/s, on a way that is 30 % longer than the straight line.
constexpr auto kWalkSecondsPerMetre = 1.3 / 1.2;
constexpr auto kMetresPerDegree = 111'000.0;
// Bounds for a feed that gives all its stops one position.
constexpr auto kComparedMax = std::ptrdiff_t{512};
constexpr auto kWalksMax = std::size_t{32};

// "Alder" for "Alder (northbound)".
std::string_view name_stem(std::string_view name) {
  auto const end = std::min({name.find(" ("), name.find("（"), name.find(" ["), name.size()});
  return name.substr(0, end);
}

bool are_one_place(station const& a, station const& b, double metres) {
  if (!a.city.empty() && !b.city.empty() && a.city != b.city) return false;
  return (metres <= kNamesakeReachM && equals_ignoring_case(a.name, b.name)) ||
         (metres <= kAcrossTheRoadM && equals_ignoring_case(name_stem(a.name), name_stem(b.name)));
}

double north_south_m(station const& a, station const& b) {
  return std::abs(a.location->latitude - b.location->latitude) * kMetresPerDegree;
}

}  // namespace

station_places::station_places(std::span<station const> all, std::span<std::uint32_t const> calls)
    : entries_(all.size()) {
  auto located = std::vector<station_id>{};
  for (auto i = std::uint32_t{0}; i < all.size(); ++i) {
    entries_[i].head = station_id{i};
    if (all[i].location && calls[i] > 0) located.push_back(station_id{i});
  }
  std::ranges::stable_sort(located, {},
                           [&](station_id id) { return all[position(id)].location->latitude; });
  for (auto from = located.begin(); from != located.end(); ++from) {
    auto const& a = all[position(*from)];
    for (auto to = std::next(from); to != located.end() && to - from <= kComparedMax; ++to) {
      auto const& b = all[position(*to)];
      if (north_south_m(a, b) > kNamesakeReachM) break;
      auto const metres = great_circle_m(*a.location, *b.location);
      auto const is_one_place = are_one_place(a, b, metres);
      if (is_one_place) join(*from, *to, calls);
      auto& there = entries_[position(*from)].walks;
      auto& back = entries_[position(*to)].walks;
      if ((is_one_place || metres <= kWalkMaxM) &&
          std::max(there.size(), back.size()) < kWalksMax) {
        auto const time = std::chrono::ceil<std::chrono::minutes>(
            std::chrono::duration<double>{metres * kWalkSecondsPerMetre});
        there.push_back({*to, time});
        back.push_back({*from, time});
      }
    }
  }
  find_landmarks(all, located);
}

void station_places::join(station_id a, station_id b, std::span<std::uint32_t const> calls) {
  if (head_of(a) == head_of(b)) return;
  auto members = members_of(a);
  std::ranges::copy(members_of(b), std::back_inserter(members));
  if (members.size() > kWalksMax) return;
  std::ranges::sort(members);
  auto const head =
      std::ranges::max(members, {}, [&](station_id id) { return calls[position(id)]; });
  for (auto const id : members) {
    entries_[position(id)].head = head;
    entries_[position(id)].members.clear();
  }
  entries_[position(head)].members = std::move(members);
}

void station_places::find_landmarks(std::span<station const> all,
                                    std::span<station_id const> by_latitude) {
  auto heads = std::map<std::string_view, std::set<station_id>>{};
  for (auto const id : by_latitude) {
    heads[all[position(id)].name].insert(head_of(id));
  }
  for (auto i = std::ptrdiff_t{0}; i < std::ssize(by_latitude); ++i) {
    auto const id = by_latitude[static_cast<std::size_t>(i)];
    auto const& here = all[position(id)];
    if (heads[here.name].size() < 2) continue;
    auto nearest_m = std::numeric_limits<double>::max();
    for (auto const step : {-1, 1}) {
      for (auto j = i + step; j >= 0 && j < std::ssize(by_latitude); j += step) {
        auto const other_id = by_latitude[static_cast<std::size_t>(j)];
        auto const& other = all[position(other_id)];
        if (north_south_m(here, other) > nearest_m || std::abs(j - i) > kComparedMax) break;
        auto const metres = great_circle_m(*here.location, *other.location);
        if (other.name != here.name && metres < nearest_m) {
          nearest_m = metres;
          entries_[position(id)].landmark = other_id;
        }
      }
    }
  }
}

station_id station_places::head_of(station_id id) const {
  return position(id) < entries_.size() ? entries_[position(id)].head : id;
}

std::vector<station_id> station_places::members_of(station_id id) const {
  auto const head = position(head_of(id));
  return head < entries_.size() && !entries_[head].members.empty() ? entries_[head].members
                                                                   : std::vector{id};
}

std::span<station_places::walk const> station_places::walks_from(station_id id) const {
  return position(id) < entries_.size() ? entries_[position(id)].walks : std::span<walk const>{};
}

std::optional<seconds> station_places::walk_between(station_id from, station_id to) const {
  auto const walks = walks_from(from);
  auto const found = std::ranges::find(walks, to, &walk::to);
  return found == walks.end() ? std::nullopt : std::optional{found->time};
}

std::optional<station_id> station_places::landmark_of(station_id id) const {
  return position(id) < entries_.size() ? entries_[position(id)].landmark : std::nullopt;
}

std::optional<station_id> station_ever_called(timetable const& schedule, std::string const& code) {
  auto found = schedule.station_by_code(code);
  for (auto i = std::uint32_t{0}; !found && i < schedule.stations.size(); ++i) {
    if (std::ranges::count(schedule.stations[i].former_codes, code) > 0) found = station_id{i};
  }
  return found;
}

std::string boarding_point_text(timetable const& schedule, station_id id) {
  auto const* const stop = schedule.find(id);
  if (stop == nullptr) return {};
  return stop->address + (stop->address.empty() || stop->directions.empty() ? "" : " · ") +
         stop->directions;
}

station_places const& places_of(timetable const& schedule) {
  return schedule.lookup->station_groups;
}

}  // namespace chepiao
