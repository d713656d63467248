#include "agency/host/seats_left.h"

#include "sales/availability/coaches_run.h"
#include "sales/availability/live_places.h"
#include "sales/availability/live_status.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao::host {

std::vector<class_left> seats_left(turn const& t, direct_journey const& way) {
  auto const& schedule = t.with.schedule;
  auto const& run = *schedule.find(way.departure.service);
  auto const* const counts = t.with.sales.seats().find(way.departure);
  auto const places =
      live_places{t.with.rules, {sales_channel::agency, t.now}}.of(run, way.departure, counts);
  auto const is_sold = status_of(counts, run, way.from, way.to).is_sold();
  auto out = std::vector<class_left>{};
  for (auto const& seats : coaches_run(schedule, run, counts).classes) {
    out.push_back(
        {.seats = &seats,
         .free = is_sold ? places.available(run, seats, way.from, way.to) : std::uint16_t{0},
         .standing = is_sold ? places.standing(seats, way.from, way.to) : std::uint16_t{0},
         .lets_stand = places.lets_stand(seats)});
  }
  return out;
}

result<void> check_sold(turn const& t, direct_journey const& way) {
  auto const status = status_of(t.with.sales.seats().find(way.departure),
                                *t.with.schedule.find(way.departure.service), way.from, way.to);
  if (status.leg.cancelled) return refuse(refusal_code::departure_cancelled);
  if (status.sales_closed) return refuse(refusal_code::sales_closed);
  return {};
}

char availability_sign(std::uint16_t free) {
  if (free == 0) return 'L';
  return free < 10 ? static_cast<char>('0' + free) : 'A';
}

}  // namespace chepiao::host
