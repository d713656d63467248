#include "catalog/timetable/station_matching.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <unordered_map>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/import_report.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/display_name.h"
#include "catalog/timetable/great_circle.h"
#include "catalog/timetable/position.h"
#include "platform/text/text_fold.h"

namespace chepiao {
namespace {

constexpr auto kSameSpotM = 10.0;
constexpr auto kSamePlaceM = 50.0;
constexpr auto kPlatformReachM = 500.0;
constexpr auto kNearM = 1000.0;
// Bounds the work for a source that puts all stops in one place.
constexpr auto kStationsPerCellMax = std::size_t{128};

// What two stations have in common, from the strongest evidence to the weakest.
enum class station_likeness : std::uint8_t { name_and_place, id_and_place, id_and_name, place };

// A station and a previous one that it may be. The lowest is taken first.
struct station_pairing {
  station_likeness evidence{};
  bool has_moved = false;
  bool was_unserved = false;
  bool has_other_times = false;
  bool has_other_id = false;
  std::int64_t metres = 0;
  std::uint32_t old = 0;
  std::uint32_t next = 0;

  auto operator<=>(station_pairing const&) const = default;
};

std::optional<double> metres_between(station const& a, station const& b) {
  return a.location && b.location ? std::optional{great_circle_m(*a.location, *b.location)}
                                  : std::nullopt;
}

class station_matcher {
 public:
  station_matcher(std::span<unmatched_station const> stations,
                  timetable const& previous,
                  std::vector<bool> const& eligible)
      : stations_{stations},
        previous_{previous},
        first_calls_(previous.stations.size(), kNoTime),
        is_taken_(previous.stations.size()),
        is_decided_(stations.size()),
        out_(stations.size()) {
    for (auto const& run : previous.services) {
      for (auto const& c : run.calls) {
        auto& first = first_calls_[position(c.at)];
        auto const time = departure_s(c) % kDayLengthS;
        first = first == kNoTime ? time : std::min(first, time);
      }
    }
    for (auto const& each : stations) {
      names_.push_back(folded(display_name(each.place.name)));
    }
    for (auto i = std::uint32_t{0}; i < previous.stations.size(); ++i) {
      old_names_.push_back(folded(previous.stations[i].name));
      if (eligible.empty() || eligible[i]) {
        index(i);
      }
    }
  }

  std::vector<station_match> match(station_map const& decisions) && {
    follow(decisions);
    match_by_evidence();
    match_by_name_alone();
    match_former_platforms();
    match_by_id_alone();
    return std::move(out_);
  }

 private:
  using cell = std::pair<std::int32_t, std::int32_t>;

  // At least a kilometre wide up to the polar circles.
  static cell cell_of(geo_point at) {
    return {static_cast<std::int32_t>(std::floor(at.latitude * 100)),
            static_cast<std::int32_t>(std::floor(at.longitude * 40))};
  }

  void index(std::uint32_t old) {
    auto const& place = previous_.stations[old];
    by_id_.emplace(place.code, old);
    for (auto const& id : place.stop_ids) {
      by_id_.emplace(id, old);
    }
    by_name_[old_names_[old]].push_back(old);
    if (place.location) {
      if (auto& here = by_cell_[cell_of(*place.location)]; here.size() < kStationsPerCellMax) {
        here.push_back(old);
      }
    }
  }

  std::set<std::uint32_t> with_common_id(station const& place) const {
    auto out = std::set<std::uint32_t>{};
    auto const add = [&](std::string const& id) {
      for (auto [at, end] = by_id_.equal_range(id); at != end; ++at) {
        out.insert(at->second);
      }
    };
    add(place.code);
    std::ranges::for_each(place.stop_ids, add);
    return out;
  }

  std::set<std::uint32_t> around(station const& place, std::set<std::uint32_t> out) const {
    if (place.location) {
      auto const [row, column] = cell_of(*place.location);
      for (auto i = 0; i < 9; ++i) {
        if (auto const found = by_cell_.find({row + i / 3 - 1, column + i % 3 - 1});
            found != by_cell_.end()) {
          out.insert(found->second.begin(), found->second.end());
        }
      }
    }
    return out;
  }

  void take(std::size_t next, std::uint32_t old) {
    out_[next] = {.same = station_id{old}, .doubtful = {}};
    is_decided_[next] = true;
    is_taken_[old] = true;
  }

  void follow(station_map const& decisions) {
    for (auto i = std::size_t{0}; i < stations_.size(); ++i) {
      auto const found = decisions.find(stations_[i].place.code);
      if (found == decisions.end()) {
        continue;
      }
      is_decided_[i] = true;
      if (auto const old = previous_.station_by_code(found->second)) {
        take(i, std::to_underlying(*old));
      } else if (!found->second.empty()) {
        throw unusable_feed{"bad_station_map",
                            fmt::format("the station map gives {} the station {}, which the "
                                        "catalog in force does not have",
                                        found->first, found->second)};
      }
    }
  }

  std::optional<station_pairing> pairing_of(std::uint32_t next,
                                            std::uint32_t old,
                                            bool same_id) const {
    using enum station_likeness;
    auto const metres = metres_between(stations_[next].place, previous_.stations[old]);
    auto const is_near = metres && *metres <= kNearM;
    auto const same_name = names_[next] == old_names_[old];
    // A platform lies further from the middle of its station, but has its trains.
    auto const is_same_place =
        metres && first_calls_[old] != kNoTime &&
        *metres <= (stations_[next].first_call_s == first_calls_[old] ? kNearM : kSamePlaceM);
    if (!(same_name && (is_near || same_id)) && !(same_id && is_near) && !is_same_place) {
      return std::nullopt;
    }
    return station_pairing{.evidence = same_name ? (is_near ? name_and_place : id_and_name)
                                       : same_id ? id_and_place
                                                 : place,
                           .has_moved = metres.value_or(0) > kSameSpotM,
                           .was_unserved = first_calls_[old] == kNoTime,
                           .has_other_times = stations_[next].first_call_s != first_calls_[old],
                           .has_other_id = !same_id,
                           .metres = std::llround(metres.value_or(0)),
                           .old = old,
                           .next = next};
  }

  void match_by_evidence() {
    auto pairings = std::vector<station_pairing>{};
    for (auto next = std::uint32_t{0}; next < stations_.size(); ++next) {
      auto const by_id = with_common_id(stations_[next].place);
      for (auto const old : around(stations_[next].place, by_id)) {
        if (auto const pairing = pairing_of(next, old, by_id.contains(old))) {
          pairings.push_back(*pairing);
        }
      }
    }
    std::ranges::sort(pairings);
    for (auto const& each : pairings) {
      if (!is_decided_[each.next] && !is_taken_[each.old]) {
        take(each.next, each.old);
      }
    }
  }

  bool had_call_at(std::uint32_t old, std::int32_t time_s) {
    if (call_times_.empty()) {
      call_times_.resize(previous_.stations.size());
      for (auto const& run : previous_.services) {
        for (auto const& c : run.calls) {
          call_times_[position(c.at)].push_back(departure_s(c) % kDayLengthS);
        }
      }
    }
    return std::ranges::count(call_times_[old], time_s) > 0;
  }

  // A feed that drops its parent stations makes a station of each platform, and one that regroups
  // them may make several of one. These must have its trains to be told from a new neighbour.
  void match_former_platforms() {
    auto const ids_count = !has_reassigned_ids();
    auto is_parent = std::vector<bool>(previous_.stations.size());
    for (auto i = std::size_t{0}; i < stations_.size(); ++i) {
      if (auto const same = out_[i].same; same && !stations_[i].place.stop_ids.empty()) {
        is_parent[position(*same)] = true;
      }
    }
    for (auto next = std::size_t{0}; next < stations_.size(); ++next) {
      auto const& place = stations_[next].place;
      if (is_decided_[next]) {
        continue;
      }
      auto const by_id = with_common_id(place);
      auto best = std::optional<std::pair<double, std::uint32_t>>{};
      for (auto const old : around(place, by_id)) {
        auto const metres = metres_between(place, previous_.stations[old]);
        auto const is_listed =
            names_[next] == old_names_[old] || (by_id.contains(old) && (metres || ids_count));
        auto const fits =
            is_listed ? metres.value_or(0) <= kNearM : metres && *metres <= kPlatformReachM;
        auto const is_regrouped = is_parent[old] || !place.stop_ids.empty();
        if (fits && previous_.stations[old].stop_ids.size() >= 2 &&
            (!is_regrouped || (metres && had_call_at(old, stations_[next].first_call_s)))) {
          auto const candidate = std::pair{metres.value_or(0), old};
          best = std::min(best.value_or(candidate), candidate);
        }
      }
      if (best) {
        take(next, best->second);
      }
    }
  }

  // The stations of that name that nothing has matched; those without trains only if there is no
  // other.
  std::vector<std::uint32_t> free_namesakes(std::string const& name) const {
    auto const found = by_name_.find(name);
    auto out = found == by_name_.end() ? std::vector<std::uint32_t>{} : found->second;
    std::erase_if(out, [&](std::uint32_t old) { return is_taken_[old]; });
    auto const is_unserved = [&](std::uint32_t old) { return first_calls_[old] == kNoTime; };
    if (!std::ranges::all_of(out, is_unserved)) {
      std::erase_if(out, is_unserved);
    }
    return out;
  }

  // A name is enough if it is unique, and no position contradicts it.
  void match_by_name_alone() {
    auto undecided = std::map<std::string, std::vector<std::size_t>>{};
    for (auto next = std::size_t{0}; next < stations_.size(); ++next) {
      if (!is_decided_[next]) {
        undecided[names_[next]].push_back(next);
      }
    }
    for (auto const& [name, claimants] : undecided) {
      auto const namesakes = free_namesakes(name);
      if (namesakes.empty()) {
        continue;
      }
      if (claimants.size() == 1 && namesakes.size() == 1 &&
          !metres_between(stations_[claimants[0]].place, previous_.stations[namesakes[0]])) {
        take(claimants[0], namesakes[0]);
        continue;
      }
      for (auto const next : claimants) {
        out_[next].doubtful = station_id{namesakes.front()};
      }
    }
  }

  // Whether a station that is recognised has the id of another.
  bool has_reassigned_ids() const {
    for (auto next = std::size_t{0}; next < stations_.size(); ++next) {
      if (auto const same = out_[next].same) {
        auto const by_id = with_common_id(stations_[next].place);
        if (!by_id.empty() && !by_id.contains(std::to_underlying(*same))) {
          return true;
        }
      }
    }
    return false;
  }

  // Such a station was renamed, unless it lies elsewhere or the source has reassigned its ids.
  void match_by_id_alone() {
    auto const ids_count = !has_reassigned_ids();
    for (auto next = std::size_t{0}; next < stations_.size(); ++next) {
      for (auto const old : with_common_id(stations_[next].place)) {
        if (is_decided_[next] || is_taken_[old]) {
          continue;
        }
        if (ids_count && !metres_between(stations_[next].place, previous_.stations[old])) {
          take(next, old);
        } else if (!out_[next].doubtful && first_calls_[old] != kNoTime) {
          out_[next].doubtful = station_id{old};
        }
      }
    }
  }

  std::span<unmatched_station const> stations_;
  timetable const& previous_;
  std::vector<std::string> names_;  // folded, like the next
  std::vector<std::string> old_names_;
  std::vector<std::int32_t> first_calls_;  // by previous station; kNoTime: it has no train
  std::vector<std::vector<std::int32_t>> call_times_;  // likewise; empty until it is needed
  std::unordered_multimap<std::string_view, std::uint32_t> by_id_;
  std::unordered_map<std::string, std::vector<std::uint32_t>> by_name_;
  std::map<cell, std::vector<std::uint32_t>> by_cell_;
  std::vector<bool> is_taken_;    // by previous station
  std::vector<bool> is_decided_;  // by station
  std::vector<station_match> out_;
};

}  // namespace

void note_unused_station_row(std::string const& id, import_report& report) {
  report.note(
      {"station_map.csv", 0, "mapping_unused", "the source has no station with the id " + id});
}

std::vector<station_match> match_stations(std::span<unmatched_station const> stations,
                                          timetable const& previous,
                                          station_map const& decisions,
                                          std::vector<bool> const& eligible) {
  return station_matcher{stations, previous, eligible}.match(decisions);
}

}  // namespace chepiao
