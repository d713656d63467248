#include "catalog/timetable/line_matching.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "catalog/timetable/lines.h"
#include "catalog/timetable/night_services.h"

namespace chepiao {
namespace {

using vote_counts = std::map<std::string, int>;

// Empty unless one has at least half of the votes.
std::string winner_of(vote_counts const& votes) {
  auto total = 0;
  for (auto const& [id, count] : votes) {
    total += count;
  }
  auto const most = std::ranges::max_element(votes, {}, &vote_counts::value_type::second);
  return most != votes.end() && 2 * most->second >= total ? most->first : std::string{};
}

class line_matcher {
 public:
  line_matcher(timetable& next,
               std::span<recognised_service const> services,
               timetable const& previous)
      : next_{next}, previous_{previous} {
    for (auto const& [run, old] : services) {
      auto& route = routes_[run->route];
      add_stations(*run, route.stations);
      if (old != nullptr && !old->line.empty()) {
        ++route.lines[old->line];
      } else if (old != nullptr && is_from_gtfs(*old)) {
        ++route.kinds[old->kind];
      }
    }
    for (auto const& old : previous.services) {
      add_stations(old, line_stations_[old.line]);
    }
    for (auto const& [id, old] : previous.routes) {
      by_name_.emplace(old.name(), &old);
    }
  }

  void match() {
    pair_lines();
    match_carriers();
    add_former_lines();
    choose_kinds();
  }

 private:
  struct route_evidence {
    std::set<station_id> stations;
    vote_counts lines;  // that its services had
    vote_counts kinds;  // of those from release 0.1.0, which stored no routes
  };

  static void add_stations(service const& run, std::set<station_id>& out) {
    for (auto const& each : run.calls) {
      out.insert(each.at);
    }
  }

  // The services that it has taken over count as much as its name, and more than its id.
  int score_of(route_info const& route, route_info const& old) {
    auto const& evidence = routes_[route.id];
    auto const& had = line_stations_[old.line];
    auto const has_name = route.name() == old.name();
    auto const is_nearby =
        std::ranges::any_of(evidence.stations, [&](station_id each) { return had.contains(each); });
    if (!is_nearby && !(has_name && (had.empty() || evidence.stations.empty()))) {
      return 0;
    }
    return (winner_of(evidence.lines) == old.line ? 2 : 0) + (has_name ? 2 : 0) +
           (route.id == old.id ? 1 : 0);
  }

  std::vector<route_info const*> candidates_of(route_info const& route) {
    constexpr auto kNamesakesMax = std::size_t{64};
    auto const by_id = previous_.routes.find(route.id);
    auto out = std::vector{find_line(previous_, winner_of(routes_[route.id].lines)),
                           by_id == previous_.routes.end() ? nullptr : &by_id->second};
    for (auto [each, end] = by_name_.equal_range(route.name());
         each != end && out.size() < kNamesakesMax; ++each) {
      out.push_back(each->second);
    }
    std::erase(out, nullptr);
    return out;
  }

  void pair_lines() {
    auto pairs = std::vector<std::tuple<int, int, std::string, std::string>>{};
    for (auto const& [id, route] : next_.routes) {
      if (!route.line.empty()) {
        taken_.insert(route.line);
        continue;
      }
      for (auto const* const old : candidates_of(route)) {
        if (auto const score = score_of(route, *old); score > 0) {
          auto const& votes = routes_[id].lines;
          pairs.emplace_back(-score, votes.contains(old->line) ? -votes.at(old->line) : 0, id,
                             old->line);
        }
      }
    }
    std::ranges::sort(pairs);
    for (auto const& [score, votes, id, line] : pairs) {
      if (auto& route = next_.routes.at(id); route.line.empty() && taken_.insert(line).second) {
        route.line = line;
      }
    }
  }

  // By name, or else by the id of an agency that has kept its lines. One with another name and
  // another id is another company.
  void match_carriers() {
    next_.carriers = previous_.carriers;
    auto by_name = std::map<std::string, std::string>{};
    for (auto const& [id, carrier] : previous_.carriers) {
      by_name.emplace(carrier.name, id);
      by_name[carrier.source_name] = id;
    }
    auto named = std::set<std::string>{};
    auto votes = std::map<std::string, vote_counts>{};
    for (auto const& [id, route] : next_.routes) {
      if (auto const known = by_name.find(route.agency_name); known != by_name.end()) {
        named.insert(known->second);
      } else if (auto const* const old = find_line(previous_, route.line);
                 old != nullptr && old->agency_id == route.agency_id) {
        ++votes[route.agency_name][old->carrier];
      }
    }
    for (auto const& [name, carriers] : votes) {
      if (auto const id = winner_of(carriers); !id.empty() && named.insert(id).second) {
        by_name[name] = id;
      }
    }
    for (auto& [id, route] : next_.routes) {
      auto const known = by_name.find(route.agency_name);
      auto const* const old = find_line(previous_, route.line);
      auto const is_stated = !route.carrier.empty();
      if (!is_stated && !route.agency_name.empty() && known != by_name.end()) {
        route.carrier = known->second;
      }
      if (!route.carrier.empty() && !route.agency_name.empty()) {
        next_.carriers[route.carrier] = {route.agency_name, route.agency_url, route.agency_name};
      }
      // The operator may have given the line to another carrier.
      if (!is_stated && old != nullptr && old->agency_name == route.agency_name) {
        route.carrier = old->carrier;
      }
    }
  }

  void add_former_lines() {
    for (auto const& [id, old] : previous_.routes) {
      if (!taken_.contains(old.line)) {
        auto route = old;
        route.id =
            unused_id(id, [&](std::string const& each) { return next_.routes.contains(each); });
        next_.routes.emplace(std::string{route.id}, std::move(route));
      }
    }
  }

  // Lines of one name have one kind. A new line does not get the kind of one that was renamed.
  void choose_kinds() {
    auto by_name = std::map<std::string, std::string>{};
    auto kinds = std::set<std::string>{};
    auto const remember = [&](route_info const& route) {
      by_name.emplace(route.name(), route.kind);
      kinds.insert(route.kind);
    };
    for (auto& [id, route] : next_.routes) {
      auto const* const old = find_line(previous_, route.line);
      if (route.kind.empty()) {
        route.kind = old != nullptr ? old->kind : winner_of(routes_[id].kinds);
      }
      if (!route.kind.empty()) remember(route);
    }
    for (auto& [id, route] : next_.routes) {
      if (route.kind.empty()) {
        auto const namesake = by_name.find(route.name());
        route.kind = namesake != by_name.end()
                         ? namesake->second
                         : unused_id(route.name(),
                                     [&](std::string const& each) { return kinds.contains(each); });
        remember(route);
      }
    }
  }

  timetable& next_;
  timetable const& previous_;
  std::map<std::string, route_evidence> routes_;               // by the source's id
  std::map<std::string, std::set<station_id>> line_stations_;  // by previous line
  std::multimap<std::string, route_info const*> by_name_;
  std::set<std::string> taken_;  // lines
};

}  // namespace

void match_lines(timetable& next,
                 std::span<recognised_service const> services,
                 timetable const& previous) {
  line_matcher{next, services, previous}.match();
}

}  // namespace chepiao
