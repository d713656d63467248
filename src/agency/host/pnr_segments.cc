#include "agency/host/pnr_segments.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sales/journeys/offer_text.h"

namespace chepiao::host {
namespace {

std::string seat_text(held_ticket const& t) {
  switch (t.place) {
    case ticket_place::seat:
    case ticket_place::vacated:
      return t.coach + "/" + t.label;
    case ticket_place::standing:
      return "STANDING";
    case ticket_place::lap:
      return "LAP";
    case ticket_place::none:
      return "NO PLACE";
  }
  std::unreachable();
}

// A passenger who has lost their place does not share the times of those who travel on.
bool travel_together(pnr_ticket const& a, pnr_ticket const& b) {
  return a.route.current() == b.route.current() && a.route.status == b.route.status;
}

// By what was sold: a ticket that is gone does not follow later changes.
bool is_same_segment(pnr_ticket const& a, pnr_ticket const& b) {
  auto const is_same_ride =
      a.is_live() && b.is_live() ? travel_together(a, b) : a.route.sold == b.route.sold;
  return is_same_ride && a.sold.place_class == b.sold.place_class &&
         (a.sold.offer->product == b.sold.offer->product || a.sold.place == ticket_place::lap ||
          b.sold.place == ticket_place::lap);
}

pnr_segment wanted_segment(turn const& t, wanted_leg const& leg) {
  return {.line = {.way = way_shown(t.with.schedule, leg.way.departure, leg.way.from, leg.way.to),
                   .letter = leg.stands ? class_letters::kStanding : t.letters.of(leg.place_class),
                   .status = leg.waits ? "LL" : "DK",
                   .people = static_cast<std::size_t>(leg.seats)},
          .product = leg.product};
}

std::vector<pnr_segment> waiting_segments(turn const& t, draft const& work, waiting_view const& w) {
  auto out = std::vector<pnr_segment>{};
  out.reserve(w.wishes.size());
  for (auto const& wish : w.wishes) {
    out.push_back({.line = {.way = wish.leg ? way_shown(*wish.leg) : std::nullopt,
                            .letter = t.letters.of(wish.place_class),
                            .status = action_of(work.booked->status),
                            .people = work.text.people.size()}});
  }
  return out;
}

std::vector<pnr_segment> held_segments(turn const& t, pnr_booking const& booking) {
  auto out = std::vector<pnr_segment>{};
  for (auto const& ticket : booking.tickets) {
    if (ticket.state == ticket_state::exchanged) continue;
    auto const same = std::ranges::find_if(
        out, [&](pnr_segment const& each) { return is_same_segment(*each.leading(), ticket); });
    (same == out.end() ? out.emplace_back() : *same).tickets.push_back(ticket);
  }
  auto changeable = std::size_t{0};
  for (auto& each : out) {
    auto const& leading = *each.leading();
    auto const people = std::ranges::count_if(each.tickets, &pnr_ticket::is_live);
    each.line = {.way = way_shown(leading.route.current()),
                 .letter = t.letters.of(leading.sold.place_class),
                 .status = people == 0 ? "HX" : action_of(booking.status),
                 .people = static_cast<std::size_t>(people)};
    each.product = leading.sold.offer->product.code;
    if (std::ranges::any_of(each.tickets, &pnr_ticket::is_changeable)) each.number = ++changeable;
  }
  return out;
}

boost::json::array extras_json(draft const& work, pnr_segment const& segment) {
  auto out = boost::json::array{};
  for (auto const& ticket : segment.tickets) {
    if (!ticket.is_live()) continue;
    for (auto const& extra : counted_extras(*ticket.sold.offer)) {
      out.push_back(
          boost::json::object{{"passenger", work.text.people[ticket.person].name},
                              {"code", extra.name.code},
                              {"name", extra.name.name_zh},
                              {"name_en", extra.name.name_en},
                              {"quantity", extra.units},
                              {"price", amount_text(extra.price, work.booked->first.money)}});
    }
  }
  return out;
}

}  // namespace

pnr_ticket const* pnr_segment::leading() const {
  auto const first = std::ranges::min_element(tickets, {}, [](pnr_ticket const& each) {
    return std::pair{!each.is_live(), each.sold.place == ticket_place::lap};
  });
  return first == tickets.end() ? nullptr : &*first;
}

std::vector<std::string> pnr_segment::seats() const {
  auto out = std::vector<std::string>{};
  for (auto const& each : tickets) {
    if (each.is_live()) out.push_back(seat_text(each.sold));
  }
  return out;
}

std::vector<std::string> pnr_segment::changes() const {
  return tickets.empty() ? std::vector<std::string>{} : change_lines(leading()->route);
}

std::string_view action_of(order_status status) {
  switch (status) {
    case order_status::reserved:
      return "HK";
    case order_status::ticketed:
      return "RR";
    case order_status::init:
    case order_status::paid:
      return "HL";
    case order_status::cancelled:
    case order_status::expired:
    case order_status::refunded:
    case order_status::changed:
      return "HX";
  }
  std::unreachable();
}

std::vector<pnr_segment> segments_of(turn const& t, draft const& work) {
  auto out = std::vector<pnr_segment>{};
  if (auto const& booked = work.booked) {
    auto const& waits = booked->first.waits_for;
    out = booked->tickets.empty() && waits ? waiting_segments(t, work, *waits)
                                           : held_segments(t, *booked);
  }
  std::ranges::transform(work.legs, std::back_inserter(out),
                         [&](wanted_leg const& leg) { return wanted_segment(t, leg); });
  return out;
}

std::vector<pnr_extra> extras_of(draft const& work) {
  auto out = std::vector<pnr_extra>{};
  for (auto const& ticket : work.booked ? work.booked->tickets : std::vector<pnr_ticket>{}) {
    auto const way = way_shown(ticket.route.current());
    if (!ticket.is_live() || !way) continue;
    for (auto const& extra : counted_extras(*ticket.sold.offer)) {
      if (work.changing.drops(ticket.id, extra.name.code)) continue;
      out.push_back({ticket.person, extra.name.code, extra.units, way->train, ticket.id});
    }
  }
  for (auto i = std::size_t{0}; i < work.text.people.size(); ++i) {
    for (auto const& extra : work.text.people[i].extras) {
      out.push_back({.person = i, .code = extra.code, .units = extra.quantity});
    }
  }
  return out;
}

boost::json::object segment_json(draft const& work, pnr_segment const& segment) {
  auto out = segment.line.way ? segment.line.way->as_json() : boost::json::object{};
  out["class"] = std::string(1, segment.line.letter);
  out["status"] = segment.line.status;
  out["people"] = segment.line.people;
  out["seats"] = boost::json::value_from(segment.seats());
  if (auto const changes = segment.changes(); !changes.empty()) {
    out["changes"] = boost::json::value_from(changes);
  }
  if (!segment.product.empty()) out["product"] = segment.product;
  if (segment.number != 0) out["segment"] = segment.number;
  auto const* const ticket = segment.leading();
  if (ticket == nullptr) return out;
  if (auto const& fare = ticket->sold.offer->product; !fare.code.empty()) {
    out["product_name"] = fare.name_zh;
    out["product_name_en"] = fare.name_en;
  }
  auto& ids = out["ticket_ids"].emplace_array();
  for (auto const& each : segment.tickets) {
    ids.emplace_back(to_text(each.id));
  }
  auto& names = out["names"].emplace_array();
  for (auto const& each : segment.tickets) {
    if (each.is_live()) names.emplace_back(work.text.people[each.person].name);
  }
  out["extras"] = extras_json(work, segment);
  out["train_status"] = running_word(ticket->route.status);
  out["fee_free"] = ticket->route.fee_free;
  add_expected_times(out, ticket->route.current(), ticket->route.status);
  return out;
}

}  // namespace chepiao::host
