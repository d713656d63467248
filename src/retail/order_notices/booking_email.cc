#include "retail/order_notices/booking_email.h"

#include <algorithm>
#include <utility>

#include "retail/order_notices/email_draft.h"
#include "sales/journeys/leg_title.h"
#include "sales/live_catalog/offset_at.h"

namespace chepiao::booking_mail {

std::string draft::time(leg_end const& end, instant at) const {
  return local_time(at, at == end.at ? end.utc_offset : offset_at(schedule, end, at), in);
}

std::string draft::train(leg_facts const& leg) const {
  return leg.numbers.empty() ? local_date(leg.departure.day, in)
                             : fmt::format("{} {} – {}", leg_title(schedule, leg),
                                           station(leg.from), station(leg.to));
}

std::string draft::passenger(passenger_id id) const {
  auto const name = buyers.name(id, update.first_order().order);
  return name.empty() ? say("ticket.passenger") : name;
}

std::string draft::names(std::vector<passenger_id> const& people) const {
  auto out = std::vector<std::string>{};
  out.reserve(people.size());
  for (auto const id : people) {
    out.push_back(passenger(id));
  }
  return local_list(out, in);
}

bool draft::has_others_than(std::vector<passenger_id> const& people) const {
  return std::ranges::any_of(update.booking.orders, [&](order_view const& order) {
    return std::ranges::any_of(order.tickets, [&](held_ticket const& ticket) {
      return std::ranges::find(people, ticket.passenger) == people.end();
    });
  });
}

std::size_t draft::pass_rides_in(std::vector<ticket_id> const& tickets) const {
  return static_cast<std::size_t>(std::ranges::count_if(tickets, [&](ticket_id id) {
    return update.order(id.order).tickets.at(id.index).offer->pass.has_value();
  }));
}

namespace {

// Whether tickets that were printed before are missing, out of date, or about to be needed.
bool brings_tickets(order_news const& news) {
  return news.kind == letter_kind::order_ticketed || news.kind == letter_kind::order_moved ||
         news.kind == letter_kind::seats_found || news.kind == letter_kind::schedule_changed ||
         news.kind == letter_kind::departure_reminder;
}

outbound::email_content compose(draft email, booking_link const& link) {
  add_news(email);
  if (auto const& left = email.update.news.front().left; !left.empty()) {
    email.add(email.say("email.news.still_watching", {{"names", email.names(left)}}));
  }
  add_card(email, !link.has_token);
  auto const must_choose = add_options(email);
  email.content.blocks.push_back({.style = block_style::button,
                                  .text = email.update.news.front().job && email.can_pay_online()
                                              ? email.say("email.booking.pay")
                                          : must_choose ? email.say("email.booking.choose")
                                                        : email.say("email.booking.view"),
                                  .detail = link.address});
  add_void_tickets(email);
  add_itinerary(email);
  add_amounts(email);
  if (email.update.readers_booking().orders.front().card) {
    if (link.has_token) {
      email.add(email.say("email.booking.card_link_note"), block_style::note);
    }
  } else if (std::ranges::any_of(email.update.news, brings_tickets)) {
    email.add(email.say("email.booking.bring_document"));
  }
  return std::move(email.content);
}

}  // namespace
}  // namespace chepiao::booking_mail

namespace chepiao {

outbound::letter booking_email(booking_update const& update,
                               timetable const& schedule,
                               buyer_lookup const& lookup,
                               recipient const& to) {
  auto buyers = lookup;
  if (to.is_unverified) buyers.voucher_code = nullptr;
  auto const& order = update.order(update.news.front().order);
  auto const booking = update.first_order().order;
  auto const link = buyers.link(update.readers_booking(), to.address);
  auto out = outbound::letter{
      .to = to.address,
      .in = to.speaks,
      .kind = update.kind(),
      .facts = {{"order", to_text(order.order)}, {"reference", to_text(reference_of(booking))}},
      .deadline = order.expires_at};
  // Its note speaks of a journey.
  if (link.has_token && !update.readers_booking().orders.front().card) {
    out.facts[outbound::kOrderLinkFact] = link.address;
  }
  if (order.is_test) {
    out.facts[outbound::kTestFact] = "true";
  }
  if (outbound::is_phone_number(to.address)) {
    booking_mail::write_as_text(out, {update, schedule, buyers, to.speaks}, link.address);
    return out;
  }
  out.content = booking_mail::compose({update, schedule, buyers, to.speaks}, link);
  // The PDF of a gift card has its code.
  auto const is_secret =
      order.card && order.card->terms.kind == product_kind::gift_card && !buyers.voucher_code;
  auto const has_tickets =
      !is_secret && std::ranges::any_of(update.news, booking_mail::brings_tickets);
  if (has_tickets) {
    out.facts[outbound::kWithTicketsFact] = "true";
  }
  // After a refund, the calendar file cancels the events of the confirmation.
  if (has_tickets || (std::ranges::any_of(update.news, &order_news::is_refund) &&
                      !std::ranges::all_of(update.news, &order_news::is_fee_return))) {
    out.facts[outbound::kFilesOfFact] = to_text(booking);
  }
  return out;
}

}  // namespace chepiao
