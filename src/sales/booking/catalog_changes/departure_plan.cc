#include "sales/booking/catalog_changes/departure_plan.h"

#include <algorithm>
#include <utility>

#include "sales/booking/catalog_changes/schedule_notices.h"
#include "sales/booking/disruptions/lost_tickets.h"
#include "sales/booking/state/seating.h"

namespace chepiao {
namespace {

bool has_place_on(departure_row const& row, ticket_row const& t) {
  return t.place != ticket_place::none && row.carries(t.from, t.to);
}

bool has_place_on(new_course const& course, departure_revised::ticket_update const& t) {
  return t.place != ticket_place::none && course.runs.from <= t.from && t.to <= course.runs.to;
}

}  // namespace

departure_planner::departure_planner(book const& b,
                                     sale const& s,
                                     std::span<changed_departure const> changed,
                                     instant now)
    : book_{b}, sale_{s}, changed_{changed}, now_{now} {}

std::optional<new_course> departure_planner::course_of(changed_departure const& changed) const {
  return changed.run_by
             ? course_under(book_, sale_.rules, *book_.find(changed.id), *changed.run_by, now_)
             : std::nullopt;
}

// Another leg's departure may not have followed yet. Its recorded times would then show a broken
// connection where both trains move together.
std::optional<journey_times> departure_planner::future_times_of(ticket_row const& t) {
  auto const& row = book_.departure(t);
  if (!has_place_on(row, t)) {
    return std::nullopt;
  }
  auto const changed = std::ranges::lower_bound(changed_, row.id, {}, &changed_departure::id);
  if (changed != changed_.end() && changed->id == row.id) {
    auto const [at, is_new] = connecting_.try_emplace(row.id);
    if (is_new) {
      at->second = course_of(*changed);
    }
    if (auto const& course = at->second) {
      return course->follow(*row.route.run, {t.from, t.to}).transform([&](stretch stops) {
        auto const leg = course->leg(stops);
        return journey_times{leg.from.at, leg.to.at};
      });
    }
  }
  return times_of(sale_.rules.schedule, book_, t);
}

void departure_planner::place_tickets(departure_row const& row,
                                      std::vector<book::ticket_ref> const& live,
                                      departure_plan& out) const {
  auto const& course = *out.course;
  auto to_seat = std::vector<ticket_to_seat>{};
  out.tickets.reserve(live.size());
  for (auto const ticket : live) {
    auto const& o = book_.order(ticket.order);
    auto const& t = book_.ticket(o, ticket.index);
    auto& update =
        out.tickets.emplace_back(departure_revised::ticket_update{.order = o.id,
                                                                  .ticket = ticket.index,
                                                                  .place = ticket_place::none,
                                                                  .from = t.from,
                                                                  .to = t.to,
                                                                  .boards_after = t.boards_after,
                                                                  .seat = {},
                                                                  .coach = {},
                                                                  .label = {}});
    auto const stops = t.place == ticket_place::none
                           ? std::nullopt
                           : course.follow(*row.route.run, {t.from, t.to});
    if (stops) {
      update.place = t.place;
      update.from = stops->from;
      update.to = stops->to;
      update.boards_after = course.boards_after(stops->from);
      update.seat = t.seat;
      update.coach = book_.printed(t).coach;
      update.label = book_.printed(t).label;
      to_seat.push_back({.ticket = ticket, .stops = *stops});
    }
  }
  out.blocks = row.blocks;
  if (!course.coaches || (!course.has_other_coaches && row.blocks.empty())) {
    return;
  }
  for (auto& block : out.blocks) {
    auto const stops = course.stops.widened({block.from, block.to});
    block.from = stops.from;
    block.to = stops.to;
  }
  auto seated = reseat(book_, sale_,
                       {.formation = *course.coaches,
                        .old_formation = course.old_coaches,
                        .old_stock = *row.stock,
                        .classes = course.classes,
                        .segments = static_cast<std::uint16_t>(course.route.run.stops.size() - 1)},
                       to_seat, out.blocks);
  out.blocks = std::move(seated.blocks);
  out.notices = std::move(seated.rights);
  auto const key_of = [](book::ticket_ref ticket) { return std::pair{ticket.order, ticket.index}; };
  for (auto& place : seated.places) {
    auto const at = std::ranges::lower_bound(
        live, std::pair{book_.slot_of(place.order), place.ticket}, {}, key_of);
    auto& update = out.tickets[static_cast<std::size_t>(at - live.begin())];
    if (place.is_reseated()) {
      update.former_coach = std::move(place.former_coach);
      update.former_label = std::move(place.former_label);
    }
    update.place = place.place;
    update.seat = place.seat;
    update.coach = std::move(place.coach);
    update.label = std::move(place.label);
    if (place.place == ticket_place::none) {
      auto const& t = book_.ticket(book_.order(at->order), at->index);
      update.from = t.from;
      update.to = t.to;
      update.boards_after = t.boards_after;
    }
  }
}

// `live` are the order's tickets on the departure; `updates` has one for each, or none if the
// departure is withdrawn.
void departure_planner::assess_order(departure_row const& row,
                                     std::span<book::ticket_ref const> live,
                                     std::span<departure_revised::ticket_update const> updates,
                                     departure_plan& out) {
  auto const slot = live.front().order;
  auto const& o = book_.order(slot);
  auto without_place = ticket_mask{};
  for (auto i = std::size_t{0}; i < live.size(); ++i) {
    if (!out.course || !has_place_on(*out.course, updates[i])) {
      without_place |= ticket_bit(live[i].index);
    }
  }
  without_place = with_companions(book_, slot, without_place);
  auto changed = std::vector<changed_ticket>{};
  for (auto i = std::size_t{0}; i < live.size(); ++i) {
    auto const& t = book_.ticket(o, live[i].index);
    if ((without_place & ticket_bit(live[i].index)).any()) {
      if (has_place_on(row, t)) {
        out.lost.push_back(live[i]);
      }
      continue;
    }
    auto leg = out.course->leg({updates[i].from, updates[i].to});
    auto const was = leg_of(row.id, *row.route.run, row.route.day_start, t.from, t.to);
    auto const is_retimed = !is_same_journey(leg, was);
    for (auto const shift : {leg.from.at - was.from.at, leg.to.at - was.to.at}) {
      out.ticket_shift =
          std::max(out.ticket_shift, std::chrono::ceil<seconds>(std::chrono::abs(shift)));
    }
    auto const is_reseated = !updates[i].former_label.empty();
    out.counts.retimed += is_retimed ? 1 : 0;
    out.counts.reseated += is_reseated ? 1 : 0;
    if (is_retimed || is_reseated) {
      changed.push_back({.index = live[i].index, .leg = std::move(leg)});
    }
  }
  if (changed.empty()) {
    return;
  }
  auto notice = schedule_notice(book_, sale_.rules.limits, slot, changed);
  auto protection = protect_retimed(
      book_, sale_, slot, [this](ticket_row const& t) { return future_times_of(t); }, now_);
  // The notice of the new times speaks for the whole booking.
  for (auto& each : protection) {
    each.notifies = false;
    if (each.order == o.id) {
      notice.fee_free = ticket_indices(ticket_mask(notice.fee_free) | ticket_mask(each.fee_free));
    }
  }
  out.counts.fee_free +=
      static_cast<std::uint32_t>(std::ranges::count_if(notice.fee_free, [&](std::uint8_t index) {
        return &book_.departure(book_.ticket(o, index)) == &row;
      }));
  out.notices.push_back(std::move(notice));
  std::ranges::move(protection, std::back_inserter(out.notices));
}

std::optional<departure_plan> departure_planner::plan(changed_departure const& changed) {
  auto const& row = *book_.find(changed.id);
  auto out = departure_plan{};
  out.course = course_of(changed);
  if (changed.run_by ? !out.course : !may_be_withdrawn(row, now_)) {
    return std::nullopt;
  }
  auto const live = book_.live_tickets_on(row);  // by order slot and index
  if (out.course) {
    place_tickets(row, live, out);
  }
  for (auto first = std::size_t{0}, end = first; first < live.size(); first = end) {
    while (end < live.size() && live[end].order == live[first].order) {
      ++end;
    }
    assess_order(row, std::span{live}.subspan(first, end - first),
                 out.course ? std::span{out.tickets}.subspan(first, end - first)
                            : std::span<departure_revised::ticket_update>{},
                 out);
  }
  out.waitlist = change_waitlist(book_, sale_.rules.limits.waitlist, changed,
                                 out.course ? &*out.course : nullptr, now_);
  out.counts.tickets = row.live_tickets;
  out.counts.lost = static_cast<std::uint32_t>(out.lost.size());
  out.counts.waiting = out.waitlist.waiting;
  out.counts.waiting_lost = out.waitlist.lost;
  return out;
}

}  // namespace chepiao
