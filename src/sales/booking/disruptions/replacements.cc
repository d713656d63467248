#include "sales/booking/disruptions/replacements.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <tuple>
#include <utility>

#include "catalog/timetable/search.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/command/command.h"

namespace chepiao {
namespace {

constexpr auto kReplacementWithin = std::chrono::hours{24};
// Selling waits while trains are searched, so only the most travelled rides are.
constexpr auto kSearchedRidesMax = std::size_t{32};

struct lost_ride {
  station_id from{};
  station_id to{};
  instant departs{};
  std::size_t tickets = 0;
};

// The most travelled first.
std::vector<lost_ride> lost_rides(book const& b, std::span<book::ticket_ref const> lost) {
  auto by_stations = std::map<std::pair<station_id, station_id>, lost_ride>{};
  for (auto const ticket : lost) {
    auto const route = b.route_of(b.order(ticket.order), ticket.index);
    auto const& leg = route.current();
    auto const fresh = lost_ride{leg.from.station.id, leg.to.station.id, leg.from.at};
    ++by_stations.try_emplace({fresh.from, fresh.to}, fresh).first->second.tickets;
  }
  auto out = std::vector<lost_ride>{};
  out.reserve(by_stations.size());
  for (auto const& [stations, each] : by_stations) {
    out.push_back(each);
  }
  std::ranges::stable_sort(out, std::greater{}, &lost_ride::tickets);
  out.resize(std::min(out.size(), kSearchedRidesMax));
  return out;
}

// With the distance in time, the nearest first.
std::vector<std::pair<milliseconds, departure_id>> trains_for(book const& b,
                                                              timetable const& schedule,
                                                              lost_ride const& wanted,
                                                              departure_id except,
                                                              instant now) {
  auto out = std::vector<std::pair<milliseconds, departure_id>>{};
  if (schedule.find(wanted.from) == nullptr || schedule.find(wanted.to) == nullptr) {
    return out;
  }
  auto const day = schedule.local_date(wanted.from, wanted.departs);
  for (auto const date : {day + -1, day, day + 1}) {
    for (auto const& way : direct_journeys(schedule, {wanted.from}, {wanted.to}, date)) {
      auto const distance = std::chrono::abs(way.departs - wanted.departs);
      auto const* const row = b.find(way.departure);
      auto const is_off = row != nullptr && row->is_cancelled() && !row->withdrawn;
      auto const leg = live_leg_of(*schedule.find(way.departure.service), way, state_of(row));
      if (way.departure != except && !leg.has_left(now) && distance <= kReplacementWithin &&
          !is_off) {
        out.emplace_back(distance, way.departure);
      }
    }
  }
  std::ranges::sort(out);
  return out;
}

}  // namespace

std::vector<departure_id> nearest_replacements(book const& b,
                                               timetable const& schedule,
                                               std::span<book::ticket_ref const> lost,
                                               departure_id except,
                                               instant now) {
  // Each ride gets its nearest train before any gets its second.
  auto ranked = std::vector<std::tuple<std::size_t, milliseconds, departure_id>>{};
  for (auto const& wanted : lost_rides(b, lost)) {
    auto const trains = trains_for(b, schedule, wanted, except, now);
    for (auto i = std::size_t{0}; i < std::min(trains.size(), kReplacementsMax); ++i) {
      ranked.emplace_back(i, trains[i].first, trains[i].second);
    }
  }
  std::ranges::sort(ranked);
  auto out = std::vector<departure_id>{};
  for (auto const& [rank, distance, id] : ranked) {
    if (out.size() < kReplacementsMax && std::ranges::find(out, id) == out.end()) {
      out.push_back(id);
    }
  }
  return out;
}

}  // namespace chepiao
