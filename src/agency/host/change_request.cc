#include "agency/host/change_request.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "agency/host/core.h"
#include "agency/host/pnr_segments.h"

namespace chepiao::host {
namespace {

using ticket_list = std::vector<pnr_ticket const*>;

bool is_chosen(std::set<std::size_t> const& chosen, std::size_t one) {
  return chosen.empty() || chosen.contains(one);
}

ticket_list changeable_tickets(std::span<pnr_segment const> segments,
                               std::size_t person,
                               std::set<std::size_t> const& numbers) {
  auto out = ticket_list{};
  for (auto const& segment : segments) {
    for (auto const& each : segment.tickets) {
      if (each.person == person && each.is_changeable() && is_chosen(numbers, segment.number)) {
        out.push_back(&each);
      }
    }
  }
  return out;
}

// Empty unless exactly one run of the tickets leads from one station to the other.
ticket_list run_between(ticket_list const& all, station_pair ends) {
  auto out = ticket_list{};
  auto start = all.end();
  for (auto each = all.begin(); each != all.end(); ++each) {
    auto const& leg = (*each)->route.current();
    if (leg.from.station.id == ends.from) start = each;
    if (start == all.end() || leg.to.station.id != ends.to) continue;
    if (!out.empty()) return {};
    out.assign(std::exchange(start, all.end()), std::next(each));
  }
  return out;
}

asked<ticket_list> replaced_tickets(std::span<pnr_segment const> segments, draft const& work) {
  auto const ends = station_pair{work.legs.front().stations.from, work.legs.back().stations.to};
  auto out = ticket_list{};
  for (auto i = std::size_t{0}; i < work.text.people.size(); ++i) {
    if (!is_chosen(work.changing.people, i)) continue;
    auto own = changeable_tickets(segments, i, work.changing.segments);
    if (work.changing.segments.empty() && own.size() > 1) {
      own = run_between(own, ends);
      if (own.empty()) return no(why_not::which_segment);
    }
    std::ranges::copy(own, std::back_inserter(out));
  }
  if (out.empty()) return no(why_not::no_ticket);
  return out;
}

// The engine leaves an extra behind for all tickets of a change or for none.
asked<std::vector<std::string>> extras_left_behind(ticket_list const& tickets, draft const& work) {
  auto out = std::vector<std::string>{};
  for (auto const& dropped : work.changing.dropped_extras) {
    auto const& code = dropped.second;
    auto const keeps_it = [&](pnr_ticket const* each) {
      return each->is_live() && !work.changing.drops(each->id, code) &&
             std::ranges::any_of(each->sold.offer->extras,
                                 [&](sold_extra const& extra) { return extra.name.code == code; });
    };
    if (std::ranges::any_of(tickets, keeps_it) ||
        std::ranges::count(tickets, dropped.first, &pnr_ticket::id) == 0) {
      return no(why_not::which_segment);
    }
    if (std::ranges::count(out, code) == 0) out.push_back(code);
  }
  return out;
}

asked<change_request> other_trains(turn const& t, draft const& work) {
  auto const segments = segments_of(t, work);
  auto const tickets = replaced_tickets(segments, work);
  if (!tickets) return std::unexpected{tickets.error()};
  auto without = extras_left_behind(*tickets, work);
  if (!without) return std::unexpected{without.error()};
  auto const legs = leg_requests_of(work);
  auto out = change_tickets{.order = tickets->front()->id.order,
                            .account = work.saved->account,
                            .tickets = {},
                            .new_order = t.with.chance.next_order_id(t.now),
                            .leg = legs.front(),
                            .onward = {std::next(legs.begin()), legs.end()},
                            .without_extras = *std::move(without)};
  std::ranges::transform(*tickets, std::back_inserter(out.booking_tickets), &pnr_ticket::id);
  return out;
}

// All that the ticket is to have; nothing if it stays as it is.
std::optional<std::vector<extra_request>> new_extras(draft const& work,
                                                     pnr_ticket const& ticket,
                                                     std::size_t segment) {
  auto out = std::vector<extra_request>{};
  auto const add = [&](std::string const& code, std::uint8_t units) {
    auto const same = std::ranges::find(out, code, &extra_request::code);
    (same == out.end() ? out.emplace_back(extra_request{code, 0}) : *same).quantity += units;
  };
  for (auto const& each : work.text.people[ticket.person].extras) {
    if (segment <= 64 && (each.legs >> (segment - 1) & 1U) != 0) add(each.code, each.quantity);
  }
  auto is_changed = !out.empty();
  for (auto const& each : ticket.sold.offer->extras) {
    if (each.is_seat_fee()) continue;
    if (work.changing.drops(ticket.id, each.name.code)) {
      is_changed = true;
    } else {
      add(each.name.code, 1);
    }
  }
  return is_changed ? std::optional{out} : std::nullopt;
}

asked<change_request> other_extras(turn const& t, draft const& work) {
  auto out = change_extras{.order = {},
                           .account = work.saved->account,
                           .new_order = t.with.chance.next_order_id(t.now),
                           .tickets = {}};
  for (auto const& segment : segments_of(t, work)) {
    for (auto const& each : segment.tickets) {
      if (!each.is_live()) continue;
      auto extras = new_extras(work, each, segment.number);
      if (!extras) continue;
      // The engine changes the extras of one order at a time.
      if (!out.tickets.empty() && each.id.order != out.order) return no(why_not::which_segment);
      out.order = each.id.order;
      out.tickets.push_back({each.id.index, *std::move(extras)});
    }
  }
  if (out.tickets.empty()) return no(why_not::no_segment);
  out.part_of_journey = true;  // the screen shows on which trains each extra is
  return out;
}

}  // namespace

asked<change_request> change_request_of(turn const& t, draft const& work) {
  return work.legs.empty() ? other_extras(t, work) : other_trains(t, work);
}

std::string meaning_of_change(draft const& work) {
  auto out = fmt::format("{} S{} P{}\n{}", to_text(work.saved->order),
                         fmt::join(work.changing.segments, ","),
                         fmt::join(work.changing.people, ","), meaning_of_legs(work));
  for (auto const& who : work.text.people) {
    out += meaning_of_extras(who.extras) + '\n';
  }
  for (auto const& each : work.changing.dropped_extras) {
    out += " -" + each.second;
  }
  return out;
}

}  // namespace chepiao::host
