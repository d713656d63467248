#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "retail/order_notices/email_draft.h"
#include "sales/offer/extra_seats.h"

namespace chepiao::booking_mail {
namespace {

// Empty if every train can be reached.
std::string unreachable_trains(draft const& d, party_journey const& journey) {
  auto trains = std::vector<std::string>{};
  for (auto const& leg : journey.legs) {
    if (leg.state == leg_state::missed || leg.state == leg_state::unreachable) {
      trains.push_back(d.train(leg.route.current()));
    }
  }
  return local_list(trains, d.in);
}

std::string new_route_offer(draft const& d, std::span<journey_leg const> open) {
  auto refunded = minor_units{};
  for (auto const& leg : open) {
    for (auto const id : leg.tickets) {
      if (leg.state == leg_state::lost) {
        refunded += d.update.order(id.order).tickets.at(id.index).price;
      }
    }
  }
  return d.say("email.options.new_route_offer",
               {{"from", d.station(open.front().route.current().from)},
                {"to", d.station(open.back().route.current().to)}}) +
         d.space() +
         (refunded == minor_units{}
              ? d.say("email.options.nothing_to_pay")
              : d.say("email.options.price_limit", {{"amount", d.money(refunded)}}));
}

std::vector<passenger_id> party_of(party_journey const& journey) {
  auto out = std::vector<passenger_id>{};
  for (auto const& each : journey.passengers) {
    out.push_back(each.passenger);
  }
  return out;
}

std::string journey_name(draft const& d, party_journey const& journey) {
  return d.say("email.options.journey",
               {{"from", d.station(journey.legs.front().route.current().from)},
                {"to", d.station(journey.legs.back().route.current().to)}});
}

std::string broken_connection(draft const& d,
                              party_journey const& journey,
                              std::string const& trains) {
  auto const is_paid = d.update.first_order().status != order_status::reserved;
  if (auto const party = party_of(journey); d.has_others_than(party)) {
    return d.say("email.options.broken_for", {{"names", d.names(party)}, {"services", trains}}) +
           (is_paid
                ? d.space() + d.say("email.options.not_refunded_for", {{"names", d.names(party)}})
                : "");
  }
  return d.say("email.options.broken", {{"services", trains}}) +
         (is_paid ? d.space() + d.say("email.options.not_refunded") : "");
}

// Why a journey that can still be made has offers. The email may be about something else.
std::string reasons_for_offers(draft const& d, party_journey const& journey) {
  auto out = std::string{};
  for (auto const& leg : journey.legs) {
    auto const& route = leg.route;
    auto const delay = std::max(route.status.departure_delay, route.status.arrival_delay);
    if (route.fee_free && delay > seconds{0}) {
      out += d.say("email.options.late", {{"service", d.train(route.current())},
                                          {"delay", local_duration(delay, d.in)}}) +
             d.space();
    } else if (route.fee_free && route.changed) {
      out += d.say("email.options.retimed", {{"service", d.train(route.current())}}) + d.space();
    }
    for (auto const id : leg.tickets) {
      auto const& t = d.update.order(id.order).tickets.at(id.index);
      if (auto const* const extra = extra_away_from(d.update.products, t)) {
        out += d.say("email.options.seat_away",
                     {{"name", d.passenger(t.passenger)}, {"extra", d.words().name(extra->name)}}) +
               d.space();
      }
    }
  }
  return out;
}

std::string still_possible(draft const& d, party_journey const& journey) {
  if (auto const party = party_of(journey); d.has_others_than(party)) {
    return d.say("email.options.still_possible_for",
                 {{"names", d.names(party)}, {"journey", journey_name(d, journey)}});
  }
  return d.say("email.options.still_possible", {{"journey", journey_name(d, journey)}});
}

bool gives_up_outward(draft const& d, party_journey const& journey, refund_offer const& offer) {
  return std::ranges::any_of(offer.tickets, [&](ticket_id id) {
    return d.update.order(id.order).routes.at(id.index).current().from.at <
           journey.legs.front().route.current().from.at;
  });
}

email_block options_card(draft const& d,
                         party_journey const& journey,
                         journey_remedies const& offers) {
  auto const open = std::span{journey.legs}.subspan(offers.first_open_leg);
  auto const& start = open.front().route.current().from;
  auto out = email_block{
      .style = block_style::card,
      .text = d.say("email.options.title",
                    {{"journey", journey_name(d, journey)}, {"names", d.names(party_of(journey))}}),
      .rows = {{d.say("email.options.new_route"), new_route_offer(d, open)}}};
  if (offers.refund_with_return && journey.first_broken_leg() &&
      !gives_up_outward(d, journey, *offers.refund_with_return)) {
    out.rows.push_back({d.say("email.options.return"), d.say("email.options.return_offer")});
  }
  // Beside a refund that is already made, an offer must not read as the sum of both.
  auto const is_extra =
      returned_by(d.update) > minor_units{} ||
      std::ranges::find(journey.legs, leg_state::lost, &journey_leg::state) != journey.legs.end();
  auto const proceeds = [&](refund_offer const& offer, std::string const& plain) {
    auto money =
        is_extra ? d.say("email.options.money_on_top", {{"amount", d.money(offer.amount)}}) : plain;
    auto const rides = d.pass_rides_in(offer.tickets);
    if (rides == 0) {
      return money;
    }
    auto back = d.say("email.options.rides_back", {{"count", std::to_string(rides)}});
    return offer.amount == minor_units{}
               ? back
               : d.say("email.options.rides_and_money", {{"rides", back}, {"money", money}});
  };
  if (auto const& offer = offers.refund) {
    auto const amount =
        proceeds(*offer, d.say("email.options.money_back", {{"amount", d.money(offer->amount)}}));
    out.rows.push_back({d.say("email.options.refund"),
                        d.say("email.options.refund_offer",
                              {{"proceeds", amount}, {"time", d.time(start, offer->until)}})});
  }
  if (auto const& offer = offers.refund_with_return) {
    auto const amount =
        proceeds(*offer, d.say("email.options.money_in_all", {{"amount", d.money(offer->amount)}}));
    out.rows.push_back(
        {d.say("email.options.cancel"),
         d.say(gives_up_outward(d, journey, *offer) ? "email.options.cancel_trip_offer"
                                                    : "email.options.cancel_offer",
               {{"proceeds", amount}, {"time", d.time(start, offer->until)}})});
  }
  return out;
}

bool pays_money(std::optional<refund_offer> const& offer) {
  return offer && offer->amount > minor_units{};
}

}  // namespace

bool add_options(draft& d) {
  auto const has_just_chosen = d.update.kind() == letter_kind::order_ticketed ||
                               d.update.kind() == letter_kind::order_refunded;
  auto must_choose = false;
  auto has_refund = false;
  auto journeys = d.update.booking.journeys;
  std::ranges::stable_sort(journeys, {},
                           [](party_journey const& each) { return !each.first_broken_leg(); });
  for (auto const& journey : journeys) {
    if (auto const trains = unreachable_trains(d, journey); !trains.empty()) {
      d.add(broken_connection(d, journey, trains));
    }
    auto const& offers = journey.remedies;
    auto const is_broken = journey.first_broken_leg().has_value();
    if (!offers || offers->first_open_leg >= journey.legs.size() ||
        (has_just_chosen && (!is_broken || journey.is_lost()))) {
      continue;
    }
    if (!is_broken) {
      d.add(reasons_for_offers(d, journey) +
            (offers->is_for_unused
                 ? d.say("email.options.if_unused", {{"journey", journey_name(d, journey)}})
                 : still_possible(d, journey)));
    }
    d.content.blocks.push_back(options_card(d, journey, *offers));
    must_choose = must_choose || is_broken;
    has_refund = has_refund || pays_money(offers->refund) || pays_money(offers->refund_with_return);
  }
  if (has_refund && returned_by(d.update) == minor_units{}) {
    if (d.update.reversed > minor_units{}) {
      d.add(d.say("shop.order.reversed", {{"amount", d.money(d.update.reversed)}}));
    }
    d.add(refund_route(d), block_style::note);
  }
  return must_choose;
}

}  // namespace chepiao::booking_mail
