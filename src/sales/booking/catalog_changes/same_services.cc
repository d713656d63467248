#include "sales/booking/catalog_changes/same_services.h"

#include <algorithm>
#include <cstddef>
#include <tuple>

#include "catalog/timetable/position.h"
#include "catalog/timetable/timetable_index.h"

namespace chepiao {
namespace {

// The English name may be derived from the pinyin and the city.
auto shown_parts(station const& s) {
  return std::tie(s.code, s.name, s.name_en, s.pinyin, s.initials, s.city, s.zone);
}

auto recorded_parts(call const& c) {
  return std::tie(c.at, c.arrives_s, c.departs_s, c.boards, c.alights);
}

// Staff may have given a departure any of the formations, so all of them count.
bool keeps_formations(timetable const& before, timetable const& next) {
  if (next.formations.size() < before.formations.size()) {
    return false;
  }
  for (auto i = std::size_t{0}; i < before.formations.size(); ++i) {
    if (before.formations[i].name != next.formations[i].name ||
        before.lookup->formation_hashes[i] != next.lookup->formation_hashes[i]) {
      return false;
    }
  }
  return true;
}

}  // namespace

std::vector<bool> same_services(timetable const& before, timetable const& next) {
  auto out = std::vector<bool>(next.services.size());
  if (before.operator_zone != next.operator_zone || !keeps_formations(before, next)) {
    return out;
  }
  auto same_stations = std::vector<bool>(next.stations.size());
  for (auto i = std::size_t{0}; i < std::min(before.stations.size(), next.stations.size()); ++i) {
    same_stations[i] = shown_parts(before.stations[i]) == shown_parts(next.stations[i]);
  }
  auto const is_same_call = [&](call const& a, call const& b) {
    return recorded_parts(a) == recorded_parts(b) && same_stations[position(b.at)];
  };
  for (auto i = std::size_t{0}; i < std::min(before.services.size(), next.services.size()); ++i) {
    auto const& a = before.services[i];
    auto const& b = next.services[i];
    out[i] = !b.calls.empty() && std::ranges::equal(a.calls, b.calls, is_same_call) &&
             a.numbers == b.numbers && a.kind == b.kind && a.formation == b.formation &&
             a.keeps_clock_time == b.keeps_clock_time && before.zones[a.zone] == next.zones[b.zone];
  }
  return out;
}

}  // namespace chepiao
