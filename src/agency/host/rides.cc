#include "agency/host/rides.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace chepiao::host {

void keep_lines(turn const& t, std::vector<direct_journey> const& shown) {
  auto& lines = t.area().lines;
  lines.clear();
  lines.reserve(shown.size());
  for (auto const& way : shown) {
    lines.push_back(ride_of(t.with.schedule, way));
  }
}

asked<direct_journey> journey_on_line(turn const& t, int line) {
  auto const& lines = t.area().lines;
  if (line < 1 || std::cmp_greater(line, lines.size())) return no(why_not::element);
  auto const way = find_ride(t.with.schedule, lines[static_cast<std::size_t>(line) - 1]);
  if (!way) return no(why_not::schedule_change);
  return *way;
}

void follow_timetable(turn const& t) {
  auto& work = t.work();
  for (auto leg = work.legs.begin(); leg != work.legs.end();) {
    auto const way = find_ride(t.with.schedule, *leg);
    if (!way || way->departs != leg->way.departs || way->arrives != leg->way.arrives) {
      work.is_rescheduled = true;
    }
    if (way) {
      leg->way = *way;
      ++leg;
    } else {
      leg = work.legs.erase(leg);
      work.quoted.reset();
      t.area().priced.reset();
    }
  }
  std::ranges::stable_sort(work.legs, {}, [](wanted_leg const& leg) { return leg.way.departs; });
}

}  // namespace chepiao::host
