#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/timetable/service_mode.h"
#include "notify/outbox/sms.h"
#include "platform/base/order_reference.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"
#include "retail/order_notices/booking_update.h"
#include "retail/order_notices/guest_link.h"
#include "sales/journeys/offer_text.h"

// The parts of booking_email().

namespace chepiao::booking_mail {

using outbound::block_style;
using outbound::email_block;
using outbound::letter_kind;

// An email that is being written, with its sources.
struct draft {
  booking_update const& update;
  timetable const& schedule;
  buyer_lookup const& buyers;
  outbound::language in;
  outbound::email_content content = {};
  translator say = {in, update.common_mode(schedule)};

  offer_text words() const { return {in}; }
  // For a text about one leg, whose mode may differ from the others'.
  translator on(leg_facts const& leg) const {
    return {in, mode_of(schedule, leg.departure.service)};
  }
  std::string space() const { return in == language::zh ? "" : " "; }  // between sentences
  void add(std::string text, block_style style = block_style::paragraph) {
    content.blocks.push_back({.style = style, .text = std::move(text)});
  }

  std::string reference() const { return to_text(reference_of(update.first_order().order)); }
  std::string money(minor_units amount) const {
    return local_money(amount, update.first_order().money, in);
  }
  bool can_pay_online() const {
    return !buyers.can_pay_online || buyers.can_pay_online(update.first_order().money);
  }
  std::string station(leg_end const& end) const {
    return say.place(end.station.name, end.station.name_en);
  }
  std::string time(leg_end const&, instant) const;  // by the clock of that station
  std::string train(leg_facts const&) const;        // "G1 Aton – Bton"
  std::string passenger(passenger_id) const;
  std::string names(std::vector<passenger_id> const&) const;
  // Whether the booking has, or had, other passengers than these.
  bool has_others_than(std::vector<passenger_id> const&) const;
  // How many of these tickets were reserved with a pass.
  std::size_t pass_rides_in(std::vector<ticket_id> const&) const;
};

struct headline {
  std::string subject;
  std::string sentence;
};

headline headline_for(draft const&, order_news const&);
// The trains that the news of this kind is about, each once, by departure.
std::vector<ticket_route> trains_in(booking_update const&, letter_kind);
std::string seat_name(draft const&, held_ticket const&, leg_facts const&);

// For the sale, copy or refund of a pass or a gift card.
headline card_headline(draft const&, order_news const&, card_terms const&);
// The booking's pass or gift card, if it is one.
void add_card(draft&, bool has_account);
// The credit that the news has put on vouchers, with their codes.
void add_voucher_code(draft&, voucher_id);
void add_credit(draft&);

// The greeting, the subject and what happened.
void add_news(draft&);
// Gives a letter to a phone its content, and the facts for a provider's template.
void write_as_text(outbound::letter&, draft const&, std::string const& link);
// What is wrong with each journey, and its remedies. True if the buyer has to choose one.
bool add_options(draft&);
// The current journeys, or what a waitlist request is for.
void add_itinerary(draft&);
// The old and the new seat of each passenger who has to move.
void add_seat_changes(draft&);
// The tickets that the news has ended.
void add_void_tickets(draft&);
void add_amounts(draft&);

minor_units returned_by(booking_update const&);
minor_units credited_by(booking_update const&);  // the part of that which is credit
// How a refund would reach the buyer; a sentence or two.
std::string refund_route(draft const&);
// Where the buyer collects what staff pay out; a sentence or two.
std::string staff_refund_route(draft const&);
// Where the buyer collects what goes back to an agency's funds; a sentence or two.
std::string agency_refund_route(draft const&);
// The refund in the news, apart from credit, and where each part of it goes.
void add_refund_news(draft&);

}  // namespace chepiao::booking_mail
