#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "sales/booking/decide.h"
#include "sales/booking/departures/check_operation.h"
#include "sales/booking/departures/run_progress.h"
#include "sales/booking/disruptions/status_notices.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/orders/opening.h"
#include "sales/booking/state/seating.h"

namespace chepiao {
namespace {

std::vector<ticket_to_seat> tickets_to_seat(book const& b, departure_row const& row) {
  auto out = std::vector<ticket_to_seat>{};
  for (auto const ticket : b.live_tickets_on(row)) {
    auto const& t = b.ticket(b.order(ticket.order), ticket.index);
    out.push_back({.ticket = ticket, .stops = {t.from, t.to}});
  }
  return out;
}

// Such a ride holds no seat any more, so its stretch would be sold again.
bool has_finished_ride_beyond(book const& b, departure_row const& row, stop_index stop) {
  return std::ranges::any_of(b.live_tickets_on(row), [&](book::ticket_ref ticket) {
    auto const& t = b.ticket(b.order(ticket.order), ticket.index);
    return t.place == ticket_place::vacated && t.to > stop;
  });
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, restock_departure const& asked, instant now) {
  auto there = TRY(check_operation(b, s, asked.departure, asked.replacements, now));
  auto const& schedule = s.rules.schedule;
  auto const* const train = schedule.find(asked.departure.service);
  if (train == nullptr) return refuse(refusal_code::unknown_departure, "departure_id");
  if (there.is_outdated) return refuse(refusal_code::not_on_sale, "departure_id");
  auto const* const row = there.events.empty() ? b.find(asked.departure) : nullptr;
  auto const progress =
      TRY(progress_of(b, s, asked.departure, {asked.at, asked.continues_at}, now));
  if (progress.stop == there.runs_to) return refuse(refusal_code::departed, "departure_id");
  if (row != nullptr && has_finished_ride_beyond(b, *row, progress.stop)) {
    return refuse(refusal_code::departed, "at");
  }
  auto const at = progress.stop > there.runs_from ? progress.stop : stop_index{};
  if (progress.status) {
    there.events.emplace_back(departure_status_set{asked.departure, *progress.status});
  }
  if (progress.status && asked.continues_at && row != nullptr) {
    std::ranges::move(status_notices(b, s, *row, *progress.status, now),
                      std::back_inserter(there.events));
  }
  auto const coaches = schedule.formation_called(asked.formation);
  if (!coaches) return refuse(refusal_code::unknown_formation, "formation");
  // Opened only now, it has the coaches of the timetable.
  auto const run_now = formation_run(schedule, *train, row);
  if (run_now == coaches && !asked.at) return refuse(refusal_code::same_formation, "formation");
  if (run_now == coaches) return outcome{.events = std::move(there.events), .answer = {}};
  auto const classes = stock_of(s.rules, schedule.formations[*coaches]);
  auto seated = new_seating{};
  if (row != nullptr) {
    seated = reseat(b, s,
                    {.formation = *coaches,
                     .old_formation = run_now,
                     .old_stock = *row->stock,
                     .classes = classes,
                     .segments = row->stock->segments(),
                     .from = at,
                     .absent = asked.absent},
                    tickets_to_seat(b, *row), row->blocks);
  }
  there.events.emplace_back(departure_restocked{.departure = asked.departure,
                                                .formation = asked.formation,
                                                .layout = schedule.layout_hash(*train, *coaches),
                                                .classes = classes,
                                                .places = std::move(seated.places),
                                                .replacements = asked.replacements,
                                                .blocks = std::move(seated.blocks),
                                                .keeps_tickets = asked.keeps_tickets,
                                                .at = at,
                                                .absent = asked.absent});
  there.events.insert(there.events.end(), seated.rights.begin(), seated.rights.end());
  return outcome{.events = std::move(there.events), .answer = {}};
}

}  // namespace chepiao
