// Cancelling and shortening a departure. serve_disruptions then settles its passengers.

#include <algorithm>
#include <iterator>
#include <utility>

#include "sales/booking/decide.h"
#include "sales/booking/departures/check_operation.h"
#include "sales/booking/departures/run_progress.h"
#include "sales/booking/disruptions/kept_tickets.h"
#include "sales/booking/waitlist/waitlist_change.h"

namespace chepiao {
namespace {

bool has_ticket_on(book const& b, departure_id id, auto const& test) {
  auto const* const row = b.find(id);
  return row != nullptr && std::ranges::any_of(b.live_tickets_on(*row), [&](auto const each) {
           return test(b.ticket(b.order(each.order), each.index));
         });
}

// `runs` is what is left of the departure; nothing if its stops are equal.
outcome cut_to(
    book const& b, auto const& request, stretch runs, std::vector<event> events, instant now) {
  auto const id = request.departure;
  if (runs.from == runs.to) {
    runs = {};
    events.emplace_back(departure_cancelled{.departure = id,
                                            .replacements = request.replacements,
                                            .keeps_tickets = request.keeps_tickets,
                                            .absent = request.absent});
  } else {
    events.emplace_back(departure_shortened{id, runs.from, runs.to, request.replacements,
                                            request.keeps_tickets, request.absent});
  }
  std::ranges::move(cut_waitlist(b, id, runs, now), std::back_inserter(events));
  return {.events = std::move(events), .answer = {}};
}

// Whether the request can only be about passengers who were left to choose.
bool offers_places_to_kept(book const& b, auto const& request) {
  auto const* const row = b.find(request.departure);
  return !request.replacements.empty() && row != nullptr && row->stock && !row->withdrawn &&
         !kept_tickets_on(b, *row).empty();
}

// Where a cancellation that names no stop ends a departure that is at `reached` by its times.
result<stop_index> default_end(book const& b,
                               departure_id id,
                               operated_departure const& there,
                               stop_index reached) {
  if (!has_ticket_on(b, id, [&](ticket_row const& t) { return t.from < reached; })) {
    return there.runs_from;
  }
  if (reached < there.runs_to || std::to_underlying(reached) + 1 < b.find(id)->stops) {
    return reached;
  }
  // Its time is over, so it never ran, unless somebody has boarded.
  if (has_ticket_on(b, id, [](ticket_row const& t) { return t.checked_in; })) {
    return refuse(refusal_code::departed, "at");
  }
  return there.runs_from;
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, cancel_departure const& asked, instant now) {
  auto const id = asked.departure;
  auto checked = check_operation(b, s, id, asked.replacements, now);
  if (!checked && checked.error().code == refusal_code::already_cancelled &&
      offers_places_to_kept(b, asked)) {
    return cut_to(b, asked, {}, {}, now);
  }
  auto there = TRY(std::move(checked));
  auto progress = TRY(progress_of(b, s, id, {asked.at}, now));
  auto end = progress.stop;
  if (!asked.at) end = TRY(default_end(b, id, there, progress.stop));
  if (end == there.runs_to && !offers_places_to_kept(b, asked)) {
    auto const* const row = b.find(id);
    auto const was_cut = row != nullptr && std::to_underlying(end) + 1 < row->stops;
    return was_cut ? refuse(refusal_code::already_cancelled, "departure_id")
                   : refuse(refusal_code::not_served, "at");
  }
  if (progress.status) there.events.emplace_back(departure_status_set{id, *progress.status});
  return cut_to(b, asked, {there.runs_from, std::max(end, there.runs_from)},
                std::move(there.events), now);
}

result<outcome> decide(book const& b, sale const& s, shorten_departure const& asked, instant now) {
  auto there = TRY(check_operation(b, s, asked.departure, asked.replacements, now));
  if (there.is_outdated) return refuse(refusal_code::not_on_sale, "departure_id");
  auto const is_part =
      asked.from < asked.to && there.runs_from <= asked.from && asked.to <= there.runs_to;
  auto const is_whole = asked.from == there.runs_from && asked.to == there.runs_to;
  if (!is_part || (is_whole && !offers_places_to_kept(b, asked))) {
    return refuse(refusal_code::not_served, "from");
  }
  return cut_to(b, asked, {asked.from, asked.to}, std::move(there.events), now);
}

}  // namespace chepiao
