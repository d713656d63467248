#include "sales/booking/departures/departure_views.h"

#include <algorithm>
#include <cstdint>

#include "sales/booking/disruptions/kept_tickets.h"
#include "sales/booking/state/recorded_route.h"
#include "sales/command/refusals.h"
#include "sales/live_catalog/itinerary_of.h"

namespace chepiao {

result<departure_view> view_of_departure(book const& b,
                                         timetable const& schedule,
                                         departure_id id) {
  auto const* const train = schedule.find(id.service);
  auto const* const row = b.find(id);
  auto const* const recorded = row != nullptr ? recorded_route(*row) : nullptr;
  if (row == nullptr ? !schedule.runs(id) : train == nullptr && recorded == nullptr) {
    return refuse(refusal_code::unknown_departure);
  }
  auto out = departure_view{};
  // Opened under an earlier timetable and empty, it will be opened again with the present stops.
  auto const has_own_stops = row != nullptr && (train == nullptr || row->is_cancelled() ||
                                                row->stops == train->calls.size() ||
                                                (recorded != nullptr && row->live_tickets > 0));
  if (has_own_stops && recorded != nullptr) {
    out.route = dated_itinerary{.day_start = row->route.day_start, .run = *recorded};
  } else if (!has_own_stops || row->stops == train->calls.size()) {
    out.route = itinerary_of(schedule, *train, id.day);
  }
  if (has_own_stops) {
    out.runs_from = row->runs_from;
    out.runs_to = row->runs_to;
    out.status = row->status ? *row->status : departure_status{};
    out.blocks = row->blocks;
  } else {
    out.runs_to = stop_index{train->segments()};
  }
  if (row != nullptr) {
    out.formation = row->stock ? row->stock->formation() : std::string{};
    out.tickets = row->live_tickets;
    out.waiting = static_cast<std::uint32_t>(b.waitlist().waiting_for(id));
    out.has_kept_tickets = !kept_tickets_on(b, *row).empty();
    out.is_closed = !row->stock;
    out.is_settled = !std::ranges::binary_search(b.disrupted().departures(), id);
  }
  return out;
}

}  // namespace chepiao
