#include <algorithm>
#include <cstddef>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "catalog/timetable/lines.h"
#include "platform/i18n/map_link.h"
#include "retail/order_notices/email_draft.h"
#include "retail/order_notices/order_words.h"
#include "retail/order_notices/ticket_conditions.h"
#include "sales/command/expected_times.h"
#include "sales/journeys/boarding_point.h"
#include "sales/offer/extra_seats.h"

namespace chepiao::booking_mail {

std::string seat_name(draft const& d, held_ticket const& ticket, leg_facts const& leg) {
  switch (ticket.place) {
    case ticket_place::seat:
    case ticket_place::vacated:
      return d.on(leg)(has_coach_number(d.schedule, ticket) ? "email.itinerary.coach_and_seat"
                                                            : "ticket.seat.number",
                       {{"coach", ticket.coach}, {"seat", ticket.label}});
    case ticket_place::standing:
      return d.say("ticket.seat.standing");
    case ticket_place::lap:
      return d.say("email.itinerary.lap");
    case ticket_place::none:  // it is lost, which its card says
      return {};
  }
  std::unreachable();
}

namespace {

std::string class_name(draft const& d, place_class_id id) {
  auto const& all = d.schedule.place_classes;
  auto const index = std::size_t{std::to_underlying(id)};
  // A later timetable may have fewer classes.
  return index >= all.size() ? "" : d.say.name(all[index].name_zh, all[index].name_en);
}

// The class "Seat" says nothing beside a seat's number.
bool is_plain_seat_class(draft const& d, place_class_id id) {
  auto const index = std::size_t{std::to_underlying(id)};
  return index < d.schedule.place_classes.size() && d.schedule.place_classes[index].code == "seat";
}

outbound::email_row ticket_row(draft const& d, ticket_id id, leg_facts const& leg) {
  auto const& order = d.update.order(id.order);
  auto const& ticket = order.tickets.at(id.index);
  auto parts = std::vector<std::string>{
      seat_name(d, ticket, leg),
      is_plain_seat_class(d, ticket.place_class) ? "" : class_name(d, ticket.place_class),
      ticket.place == ticket_place::lap
          ? d.say("names.infant")
          : d.words().passenger(ticket.type, ticket.offer->passenger)};
  std::ranges::move(d.words().products(*ticket.offer), std::back_inserter(parts));
  parts.push_back(d.money(ticket.price));
  if (auto const& own = order.routes.at(id.index).current(); !is_same_journey(own, leg)) {
    parts.push_back(d.station(own.from) + " – " + d.station(own.to));  // a change of seats
  }
  std::erase(parts, "");
  return {d.passenger(ticket.passenger), fmt::format("{}", fmt::join(parts, " · "))};
}

// To follow a ticket's row. A disruption can lift the restrictions of later journeys too.
std::string conditions_text(draft const& d, ticket_id id) {
  auto const& ticket = d.update.order(id.order).tickets.at(id.index);
  auto notes = std::vector<std::string>{};
  if (!d.update.may_have_remedies()) {
    notes = restriction_notes(*d.update.rules, ticket, d.money(ticket.offer->forfeit), d.in);
  }
  notes.push_back(proof_note(*d.update.prices, ticket, d.in));
  if (auto const* const extra = extra_away_from(d.update.products, ticket)) {
    notes.push_back(d.say("email.itinerary.seat_away", {{"extra", d.words().name(extra->name)}}));
  }
  std::erase(notes, "");
  return notes.empty() ? "" : fmt::format(" · {}", fmt::join(notes, " · "));
}

std::string stop_text(draft const& d,
                      leg_facts const& leg,
                      leg_end const& end,
                      instant expected,
                      std::string const& platform) {
  auto out = d.time(end, expected);
  if (expected > end.at) {
    out += d.space() +
           d.say("email.itinerary.expected", {{"delay", local_duration(expected - end.at, d.in)}});
  } else if (expected < end.at) {
    out += d.space() +
           d.say("email.itinerary.early", {{"delay", local_duration(end.at - expected, d.in)}});
  }
  return platform.empty()
             ? out
             : out + " · " + d.on(leg)("email.itinerary.platform", {{"platform", platform}});
}

std::string leg_warning(draft const& d, journey_leg const& leg) {
  switch (leg.state) {
    case leg_state::valid:
      return {};
    case leg_state::not_running:
      return d.say("email.itinerary.not_running");
    case leg_state::lost:
      return d.pass_rides_in(leg.tickets) == leg.tickets.size()
                 ? d.say("email.itinerary.cancelled")
                 : d.say("email.itinerary.cancelled_refunded");
    case leg_state::missed:
      return d.say("email.itinerary.missed");
    case leg_state::unreachable:
      return d.say("email.itinerary.unreachable");
  }
  std::unreachable();
}

void add_boarding_rows(draft const& d, leg_facts const& leg, email_block& card) {
  if (auto const* const carrier = carrier_of(d.schedule, leg.departure.service)) {
    card.rows.push_back({d.say("email.itinerary.carrier"), carrier->name});
  }
  if (auto place = boarding_point_in(d.schedule, leg.from.station.id, d.in); !place.empty()) {
    card.rows.push_back({d.say("email.itinerary.boarding_point"), std::move(place)});
  }
  if (auto const* const stop = d.schedule.find(leg.from.station.id);
      stop != nullptr && stop->location) {
    card.rows.push_back({d.say("email.itinerary.map"), map_url(stop->location)});
  }
}

email_block leg_card(draft const& d, journey_leg const& leg) {
  auto const& route = leg.route;
  auto const& now = route.current();
  auto out = email_block{block_style::card, d.train(now), leg_warning(d, leg)};
  if (!now.numbers.empty()) {
    auto const arrives = expected_arrival(route);
    out.rows = {
        {d.say("email.itinerary.departs"),
         stop_text(d, now, now.from, expected_departure(route), route.status.departure_platform)},
        {d.say("email.itinerary.arrives"),
         stop_text(d, now, now.to, arrives, route.status.arrival_platform)},
        {d.say("email.itinerary.duration"),
         local_duration(arrives - expected_departure(route), d.in)}};
    add_boarding_rows(d, now, out);
  }
  if (route.changed) {
    out.rows.push_back({d.say("email.itinerary.booked"),
                        d.say("email.itinerary.booked_times",
                              {{"journey", local_journey(d.schedule, route.sold, d.in)},
                               {"time", d.time(route.sold.to, route.sold.to.at)}})});
  }
  for (auto const id : leg.tickets) {
    auto& row = out.rows.emplace_back(ticket_row(d, id, now));
    if (leg.state != leg_state::lost) {
      row.value += conditions_text(d, id);
    }
  }
  return out;
}

void add_journey(draft& d, party_journey const& journey) {
  d.add(d.say("email.itinerary.title",
              {{"from", d.station(journey.legs.front().route.current().from)},
               {"to", d.station(journey.legs.back().route.current().to)}}),
        block_style::heading);
  journey_leg const* before = nullptr;
  for (auto const& leg : journey.legs) {
    if (before != nullptr && leg.state == leg_state::valid) {
      auto const gap = std::max<milliseconds>(
          expected_departure(leg.route) - expected_arrival(before->route), {});
      d.add(d.say("email.itinerary.connection", {{"duration", local_duration(gap, d.in)}}),
            block_style::note);
    }
    d.content.blocks.push_back(leg_card(d, leg));
    before = &leg;
  }
}

void add_waitlist(draft& d, waiting_view const& request) {
  auto card = email_block{block_style::card, d.say("email.itinerary.waitlist")};
  for (auto const& choice : request.wishes) {
    if (choice.leg) {
      card.rows.push_back(
          {class_name(d, choice.place_class), local_journey(d.schedule, *choice.leg, d.in)});
    }
  }
  for (auto const& each : request.passengers) {
    auto parts = d.words().products(*each.offer);
    parts.insert(parts.begin(), d.words().passenger(each.type, each.offer->passenger));
    card.rows.push_back({d.passenger(each.passenger), fmt::format("{}", fmt::join(parts, " · "))});
  }
  d.content.blocks.push_back(std::move(card));
}

// Lost tickets are not among them: their legs stay in the itinerary. Nor are those that were
// reissued with other extras or divided at a stop, which would read as the loss of that journey.
ticket_set void_tickets(booking_update const& update) {
  auto out = ticket_set{};
  for (auto const& news : update.news) {
    auto const& change = update.order(news.order).replaces;
    if (news.kind == letter_kind::order_refunded && !update.order(news.order).card) {
      add_to(out, order_tickets{news.order, news.tickets});
    } else if (news.is_sale() && change && !change->keeps_places && !change->is_split) {
      for (auto const& part : change->parts()) {
        add_to(out, part);
      }
    }
  }
  return out;
}

}  // namespace

void add_seat_changes(draft& d) {
  for (auto const& news : d.update.news) {
    auto const& order = d.update.order(news.order);
    for (auto const& each : news.former_seats) {
      auto const& ticket = order.tickets.at(each.ticket);
      if (each.label.empty() || ticket.place != ticket_place::seat) continue;
      auto was = ticket;
      was.coach = each.coach;
      was.label = each.label;
      auto const& leg = order.routes.at(each.ticket).current();
      d.add(d.say("email.news.new_seat", {{"name", d.passenger(ticket.passenger)},
                                          {"seat", seat_name(d, ticket, leg)},
                                          {"former", seat_name(d, was, leg)}}),
            block_style::highlight);
    }
  }
}

void add_itinerary(draft& d) {
  for (auto const& journey : d.update.booking.journeys) {
    add_journey(d, journey);
  }
  if (auto const& order = d.update.first_order(); order.tickets.empty() && order.waits_for) {
    add_waitlist(d, *order.waits_for);
  }
}

void add_void_tickets(draft& d) {
  auto const ended = ticket_ids_in(void_tickets(d.update));
  auto const warning =
      d.update.kind() == letter_kind::order_moved      ? d.say("email.itinerary.void_moved")
      : d.update.kind() != letter_kind::order_refunded ? d.say("email.itinerary.void_replaced")
      : d.pass_rides_in(ended) == ended.size() || d.update.news.front().is_reversal
          ? d.say("email.itinerary.void_cancelled")
          : d.say("email.itinerary.void_refunded");
  auto cards = std::vector<email_block>{};
  for (auto const id : ended) {
    auto const& leg = d.update.order(id.order).routes.at(id.index).current();
    auto const title = local_journey(d.schedule, leg, d.in);
    auto card = std::ranges::find(cards, title, &email_block::text);
    if (card == cards.end()) {
      card = cards.insert(card, email_block{block_style::card, title, warning});
    }
    card->rows.push_back(ticket_row(d, id, leg));
  }
  d.content.blocks.insert(d.content.blocks.end(), cards.begin(), cards.end());
}

}  // namespace chepiao::booking_mail
