#include "sales/booking/departures/run_progress.h"

#include <algorithm>
#include <span>
#include <utility>

#include "catalog/timetable/position.h"
#include "sales/booking/state/announcement.h"
#include "sales/booking/state/recorded_route.h"
#include "sales/command/reachable_stop.h"
#include "sales/live_catalog/itinerary_of.h"

namespace chepiao {
namespace {

stop_index last_stop_reached(departure_row const& row, instant now) {
  auto stop = row.runs_to;
  while (stop > row.runs_from && now < expected_arrival(row, stop)) {
    stop = static_cast<stop_index>(position(stop) - 1);
  }
  return stop;
}

// A delay that was announced for the whole run must not keep the vehicle from being where it is.
void arrive_by(departure_status& next,
               announced_departure const& there,
               std::size_t stop,
               std::int32_t now_s) {
  next.delays_s.resize(there.times.size());
  if (next.arrival_delays_s.empty()) next.arrival_delays_s = next.delays_s;
  auto const limit = [&](std::int32_t& delay_s, std::int32_t scheduled_s) {
    constexpr auto kMinuteS = 60;
    delay_s = std::min(delay_s, std::max(0, (now_s - scheduled_s) / kMinuteS * kMinuteS));
  };
  for (auto i = std::size_t{0}; i <= stop; ++i) {
    if (i > 0) limit(next.arrival_delays_s[i], there.times[i].arrives_s);
    if (i < stop) limit(next.delays_s[i], there.times[i].departs_s);
  }
}

// The vehicle leaves the stop that late, and stays so.
void continue_from(departure_status& status, std::size_t stop, seconds late) {
  auto const late_s = static_cast<std::int32_t>(std::max(late, seconds{0}).count());
  std::ranges::fill(std::span{status.delays_s}.subspan(stop), late_s);
  std::ranges::fill(std::span{status.arrival_delays_s}.subspan(stop + 1), late_s);
}

}  // namespace

instant expected_departure(departure_row const& row, stop_index stop) {
  return recorded_departure(row, stop) + announced_delay(&row, stop);
}

instant expected_arrival(departure_row const& row, stop_index stop) {
  return recorded_arrival(row, stop) +
         (row.status ? row.status->arrival_delay_at(stop) : seconds{});
}

bool has_boarded(book const& b, ticket_row const& t, instant now) {
  return t.checked_in || expected_departure(b.departure(t), t.from) <= now;
}

result<run_progress> progress_of(
    book const& b, sale const& s, departure_id id, reported_stop const& report, instant now) {
  auto const& [at, continues_at] = report;
  auto const* const row = b.find(id);
  auto const first = row != nullptr ? row->runs_from : stop_index{};
  if (!at) {
    auto const has_times = row != nullptr && recorded_route(*row) != nullptr;
    return run_progress{has_times ? last_stop_reached(*row, now) : first, {}};
  }
  auto const there = TRY(check_announcement(b, s, id, now));
  auto const stop = TRY(there.find(*at, position(first), "at"));
  auto out = run_progress{static_cast<stop_index>(stop), {}};
  if (row != nullptr && out.stop > row->runs_to) return refuse(refusal_code::not_served, "at");
  auto const& schedule = s.rules.schedule;
  auto const day_start = there.row != nullptr && there.row->route.run
                             ? there.row->route.day_start
                             : itinerary_of(schedule, *schedule.find(id.service), id.day).day_start;
  auto const elapsed = std::chrono::floor<seconds>(now - day_start);
  if (out.stop > first) {
    TRY(check_stop_reachable(day_start + seconds{there.times[stop - 1].departs_s}, now));
  }
  auto const due = day_start + seconds{there.times[stop].departs_s};
  auto const late = std::chrono::ceil<std::chrono::minutes>(continues_at.value_or(due) - due);
  if (late > departure_status::kDelayMax) {
    return refuse(refusal_code::invalid_field, "continues_at");
  }
  auto next = changed_by_staff(there.status(), [&](departure_status& status) {
    arrive_by(status, there, stop, static_cast<std::int32_t>(elapsed.count()));
    if (report.continues_at) continue_from(status, stop, late);
  });
  if (next = settled(std::move(next), there.status(), there.times); next != there.status()) {
    out.status = std::move(next);
  }
  return out;
}

}  // namespace chepiao
