#include <bit>
#include <utility>

#include "platform/base/check.h"
#include "proto/event.pb.h"
#include "test/sales/event/message_codec.h"

namespace chepiao::test {
namespace {

std::string more_tickets_of(ticket_mask const& mask) {
  auto out = std::string{};
  for (auto const index : ticket_indices(mask & ~ticket_mask::first(64))) {
    out.resize(index / 8U - 7);
    out.back() = static_cast<char>(static_cast<unsigned char>(out.back()) | 1U << index % 8U);
  }
  return out;
}

namespace wire = events::v1;

template <typename Wire, typename Domain>
Wire to_wire(Domain value) {
  return static_cast<Wire>(std::to_underlying(value) + 1);
}

void put(wire::OrderId* out, order_id const& in) {
  out->set_high(in.high);
  out->set_low(in.low);
}

void put(wire::DepartureId* out, departure_id const& in) {
  out->set_service(std::to_underlying(in.service));
  out->set_day(in.day.days);
}

void put(wire::CommandIdentity* out, command_identity const& in) {
  auto const id = std::bit_cast<message_halves>(in.id.value);
  auto const digest = std::bit_cast<message_halves>(in.digest);
  out->set_id_first(id.first);
  out->set_id_last(id.last);
  out->set_digest_first(digest.first);
  out->set_digest_last(digest.last);
}

void put(wire::Result* out, recorded_result const& in) {
  put(out->mutable_order(), in.order);
  out->set_status(to_wire<wire::OrderStatus>(in.status));
  out->set_refunded(in.refunded.words[0]);
  out->set_more_refunded(more_tickets_of(in.refunded));
}

void put(wire::CodedName* out, coded_name const& in) {
  out->set_code(in.code);
  out->set_name_zh(in.name_zh);
  out->set_name_en(in.name_en);
}

void put(wire::TaxRate* out, tax_rate const& in) {
  out->set_country(in.country);
  out->set_permille(in.permille);
}

void put(wire::SaleTax* out, sale_tax const& in) {
  for (auto const& line : in.lines) {
    auto* const to = out->add_lines();
    put(to->mutable_rate(), line.rate);
    to->set_base(count(line.base));
    to->set_tax(count(line.tax));
    to->set_item(line.item);
  }
  put(out->mutable_fees(), in.fees);
}

void put(wire::TicketOffer* out, ticket_offer const& in) {
  if (!in.tax.empty()) put(out->mutable_tax(), in.tax);
  if (!in.passenger.code.empty()) put(out->mutable_passenger(), in.passenger);
  if (!in.product.code.empty()) put(out->mutable_product(), in.product);
  out->set_counts_trips(in.counts_trips ? 1 : 0);
  out->set_outside_contingent(in.is_outside_contingent ? 1 : 0);
  out->set_forfeit(count(in.forfeit));
  for (auto const& unit : in.extras) {
    auto* const to = out->add_extras();
    put(to->mutable_name(), unit.name);
    to->set_category(std::to_underlying(unit.category));
    to->set_price(count(unit.price));
  }
  for (auto const& discount : in.discounts) {
    auto* const to = out->add_discounts();
    to->set_kind(std::to_underlying(discount.kind));
    to->set_amount(count(discount.amount));
    to->set_bundle(discount.bundle);
    to->set_part(discount.part);
    to->set_parts_min(discount.parts_min);
    to->set_unused(count(discount.unused));
  }
  if (in.pass) {
    auto* const to = out->mutable_pass();
    put(to->mutable_pass(), in.pass->pass);
    put(to->mutable_name(), in.pass->name);
    to->set_fare(count(in.pass->fare));
    to->set_takes_ride(in.pass->takes_ride ? 1 : 0);
    to->set_test(in.pass->is_test ? 1 : 0);
  }
  if (in.promo) {
    auto* const to = out->mutable_promo();
    to->set_code(in.promo->code);
    to->set_percent_off(in.promo->percent_off);
    to->set_minimum_total(count(in.promo->minimum_total));
    if (auto const day = in.promo->first_travel_day) {
      to->mutable_first_travel_day()->set_day(day->days);
    }
    if (auto const day = in.promo->last_travel_day) {
      to->mutable_last_travel_day()->set_day(day->days);
    }
    to->set_amount(count(in.promo->amount));
    to->set_unused(count(in.promo->unused));
  }
}

void put(google::protobuf::RepeatedPtrField<wire::WaitingTicket>* out,
         std::vector<waiting_ticket> const& in) {
  for (auto const& ticket : in) {
    auto* const to = out->Add();
    to->set_rules(std::to_underlying(ticket.rules));
    if (!ticket.offer.empty()) put(to->mutable_offer(), *ticket.offer);
  }
}

void put(wire::CardTerms* out, card_terms const& in) {
  auto const put_texts = [](auto* list, std::vector<std::string> const& texts) {
    for (auto const& text : texts) {
      list->Add()->set_text(text);
    }
  };
  out->set_kind(std::to_underlying(in.kind) + 1U);
  if (!in.name.code.empty()) put(out->mutable_name(), in.name);
  out->set_price(count(in.price));
  out->set_refundable_until_ms(in.refundable_until.time_since_epoch().count());
  out->set_closes_at_ms(in.closes_at.time_since_epoch().count());
  out->set_holder(std::to_underlying(in.holder));
  out->set_document(std::to_underlying(in.document));
  out->set_first_day(in.first_day.days);
  out->set_last_day(in.last_day.days);
  out->set_rides(in.rides);
  put_texts(out->mutable_scope()->mutable_kinds(), in.scope.kinds);
  put_texts(out->mutable_scope()->mutable_numbers(), in.scope.numbers);
  put_texts(out->mutable_scope()->mutable_classes(), in.scope.classes);
  put_texts(out->mutable_scope()->mutable_stations(), in.scope.stations);
  out->set_refund_fee_percent(in.refund_fee_percent);
  out->set_holder_type(to_wire<wire::PassengerType>(in.holder_type));
  if (!in.holder_category.code.empty()) put(out->mutable_holder_category(), in.holder_category);
  if (!in.tax.empty()) put(out->mutable_tax(), in.tax);
}

void put(wire::HeldTicket* out, held_ticket const& in) {
  out->set_passenger(std::to_underlying(in.passenger));
  out->set_document(std::to_underlying(in.document));
  out->set_type(to_wire<wire::PassengerType>(in.type));
  out->set_leg(in.leg);
  put(out->mutable_departure(), in.departure);
  out->set_place_class(std::to_underlying(in.place_class));
  out->set_from(std::to_underlying(in.from));
  out->set_to(std::to_underlying(in.to));
  out->set_seat(std::to_underlying(in.seat));
  out->set_price(count(in.price));
  out->set_coach(in.coach);
  out->set_label(in.label);
  if (!in.offer.empty()) put(out->mutable_offer(), *in.offer);
  auto const plain = held_ticket{};
  if (in.place != plain.place || in.boards_after != plain.boards_after ||
      in.public_price != plain.public_price || in.rules != plain.rules || in.marks != plain.marks) {
    auto* const terms = out->mutable_terms();
    terms->set_place(static_cast<wire::TicketPlace>(in.place));
    terms->set_boards_after(in.boards_after);
    terms->set_public_price(count(in.public_price));
    terms->set_rules(std::to_underlying(in.rules));
    terms->set_marks(in.marks);
  }
}

void put(wire::Station* out, station_facts const& in) {
  out->set_id(std::to_underlying(in.id));
  out->set_code(in.code);
  out->set_name(in.name);
  out->set_name_en(in.name_en);
}

void put(wire::Route* out, dated_itinerary const& in) {
  out->set_day_start_ms(in.day_start.time_since_epoch().count());
  for (auto const& number : in.run.numbers) {
    out->add_numbers()->set_text(number);
  }
  out->set_kind(in.run.kind);
  for (auto const& stop : in.run.stops) {
    auto* const to = out->add_stops();
    put(to->mutable_station(), stop.station);
    to->set_arrives_s(stop.arrives_s);
    to->set_departs_s(stop.departs_s);
    to->set_arrival_offset_s(stop.arrival_offset_s);
    to->set_departure_offset_s(stop.departure_offset_s);
    to->set_no_boarding(stop.boards ? 0 : 1);
    to->set_no_alighting(stop.alights ? 0 : 1);
  }
}

void put(wire::LegEnd* out, leg_end const& in) {
  put(out->mutable_station(), in.station);
  out->set_at_ms(in.at.time_since_epoch().count());
  out->set_utc_offset_s(in.utc_offset.count());
}

void put(wire::Leg* out, leg_facts const& in) {
  put(out->mutable_departure(), in.departure);
  for (auto const& number : in.numbers) {
    out->add_numbers()->set_text(number);
  }
  out->set_kind(in.kind);
  put(out->mutable_from(), in.from);
  put(out->mutable_to(), in.to);
}

void put(wire::DepartureStatus* out, departure_status const& in) {
  for (auto const delay : in.delays_s) {
    out->add_delays()->set_seconds(delay);
  }
  for (auto const& platform : in.platforms) {
    out->add_platforms()->set_text(platform);
  }
  out->set_sales_closed(in.sales_closed ? 1 : 0);
  for (auto const delay : in.arrival_delays_s) {
    out->add_arrival_delays()->set_seconds(delay);
  }
  for (auto const stop : in.skipped) {
    out->add_skipped()->set_stop(std::to_underlying(stop));
  }
  out->set_back_to_normal(in.is_back_to_normal ? 1 : 0);
  if (in.by_staff) {
    auto* const own = out->mutable_by_staff();
    for (auto const delay : in.by_staff->delays_s) {
      own->add_delays()->set_seconds(delay);
    }
    for (auto const delay : in.by_staff->arrival_delays_s) {
      own->add_arrival_delays()->set_seconds(delay);
    }
    for (auto const& platform : in.by_staff->platforms) {
      own->add_platforms()->set_text(platform);
    }
  }
  for (auto const stop : in.reopened) {
    out->add_reopened()->set_stop(std::to_underlying(stop));
  }
}

template <typename Wire>
void put_blocks(Wire* out, std::vector<seat_block> const& blocks) {
  for (auto const& in : blocks) {
    auto* const to = out->add_blocks();
    to->set_place_class(std::to_underlying(in.place_class));
    to->set_seat(std::to_underlying(in.seat));
    to->set_from(std::to_underlying(in.from));
    to->set_to(std::to_underlying(in.to));
    to->set_coach(in.coach);
    to->set_label(in.label);
  }
}

void put(wire::WaitingWish* out, waiting_wish const& in) {
  put(out->mutable_departure(), in.departure);
  out->set_place_class(std::to_underlying(in.place_class));
  out->set_from(std::to_underlying(in.from));
  out->set_to(std::to_underlying(in.to));
  out->set_standing(in.standing ? 1 : 0);
  out->set_closes_at_ms(in.closes_at.time_since_epoch().count());
  for (auto const price : in.prices) {
    out->add_prices()->set_minor(count(price));
  }
  out->set_boards_after(in.boards_after);
  out->set_rules(std::to_underlying(in.rules));
  out->set_public_price(count(in.public_price));
  out->set_discount(count(in.discount));
  for (auto const& berth : in.berths) {
    auto* const part = out->add_berths();
    part->set_level(std::to_underlying(berth.level));
    part->set_public_price(count(berth.public_price));
    for (auto const price : berth.prices) {
      part->add_prices()->set_minor(count(price));
    }
    put(part->mutable_tickets(), berth.tickets);
  }
  put(out->mutable_tickets(), in.tickets);
  if (in.leg) {
    put(out->mutable_leg(), *in.leg);
  }
}

void put(wire::OrderId* out, payment_id const& in) {
  put(out, order_id{in.high, in.low});
}

void put(google::protobuf::RepeatedPtrField<wire::OrderTickets>* out, ticket_set const& in) {
  for (auto const& part : in) {
    auto* const to = out->Add();
    put(to->mutable_order(), part.order);
    to->set_tickets(part.tickets.words[0]);
    to->set_more_tickets(more_tickets_of(part.tickets));
  }
}

void put(google::protobuf::RepeatedPtrField<wire::RefundPart>* out, refund_route const& in) {
  for (auto const& part : in) {
    auto* const to = out->Add();
    put(to->mutable_payment(), part.payment);
    to->set_method(to_wire<wire::PaymentMethod>(part.method));
    to->set_tender(part.tender);
    to->set_voucher(std::to_underlying(part.voucher));
    to->set_amount(count(part.amount));
  }
}

void put(wire::Admission* out, hall_admission const& in) {
  out->set_sale(in.sale);
  out->set_number(in.number);
}

void put(wire::ClassStock* out, departure_opened::class_stock const& in) {
  out->set_place_class(std::to_underlying(in.place_class));
  out->set_seats(in.seats);
  out->set_standing(in.standing);
}

struct put_event {
  wire::Event* out;

  void operator()(departure_opened const& in) const {
    auto* const to = out->mutable_departure_opened();
    put(to->mutable_departure(), in.departure);
    to->set_stops(in.stops);
    to->set_layout(in.layout);
    for (auto const& stock : in.classes) {
      put(to->add_classes(), stock);
    }
    to->set_closes_at_ms(in.closes_at.time_since_epoch().count());
    if (in.route) {
      put(to->mutable_route(), *in.route);
    }
  }
  wire::DepartureChanged* change_of(departure_id id) const {
    put(out->mutable_departure_changed()->mutable_departure(), id);
    return out->mutable_departure_changed();
  }
  void operator()(departure_described const& in) const {
    put(change_of(in.departure)->mutable_described(), in.route);
  }
  void operator()(departure_status_set const& in) const {
    put(change_of(in.departure)->mutable_status(), in.status);
  }
  void operator()(seats_blocked const& in) const {
    auto* const to = change_of(in.departure)->mutable_blocked();
    put_blocks(to, in.blocks);
    for (auto const& each : in.coaches) {
      auto* const coach = to->add_coaches();
      coach->set_coach(each.coach);
      for (auto const at : each.leaving) coach->add_leaving()->set_number(std::to_underlying(at));
      for (auto const& label : each.released) coach->add_released()->set_text(label);
    }
  }
  void operator()(departure_revised const& in) const {
    auto* const to = change_of(in.departure)->mutable_revised();
    put(to->mutable_successor(), in.successor);
    put(to->mutable_route(), in.route);
    to->set_layout(in.layout);
    for (auto const& stock : in.classes) {
      put(to->add_classes(), stock);
    }
    to->set_closes_at_ms(in.closes_at.time_since_epoch().count());
    to->set_formation(in.formation);
    to->set_runs_from(std::to_underlying(in.runs_from));
    to->set_runs_to(std::to_underlying(in.runs_to));
    put(to->mutable_status(), in.status);
    put_blocks(to, in.blocks);
    for (auto const& ticket : in.tickets) {
      auto* const part = to->add_tickets();
      put(part->mutable_order(), ticket.order);
      part->set_ticket(ticket.ticket);
      part->set_place(static_cast<wire::TicketPlace>(ticket.place));
      part->set_from(std::to_underlying(ticket.from));
      part->set_to(std::to_underlying(ticket.to));
      part->set_boards_after(ticket.boards_after);
      part->set_seat(std::to_underlying(ticket.seat));
      part->set_coach(ticket.coach);
      part->set_label(ticket.label);
      part->set_former_coach(ticket.former_coach);
      part->set_former_label(ticket.former_label);
    }
    for (auto const& wish : in.wishes) {
      auto* const part = to->add_wishes();
      put(part->mutable_order(), wish.order);
      part->set_wish(wish.wish);
      put(part->mutable_becomes(), wish.becomes);
    }
    for (auto const& other : in.replacements) {
      put(to->add_replacements(), other);
    }
  }
  void operator()(catalog_activated const& in) const {
    out->mutable_catalog_changed()->set_version(std::to_underlying(in.version));
    auto* const to = out->mutable_catalog_changed()->mutable_activated();
    to->set_digest(in.digest.data(), in.digest.size());
    to->set_on_conflict(static_cast<wire::ConflictPolicy>(in.on_conflict));
  }
  void operator()(catalog_followed const& in) const {
    out->mutable_catalog_changed()->set_version(std::to_underlying(in.version));
    out->mutable_catalog_changed()->mutable_followed();
  }
  void operator()(order_affected const& in) const {
    auto* const to = out->mutable_order_affected();
    put(to->mutable_order(), in.order);
    to->set_change(static_cast<wire::OrderChange>(in.change));
    to->set_tickets(in.tickets.data(), in.tickets.size());
    to->set_fee_free(in.fee_free.data(), in.fee_free.size());
    to->set_notifies(in.notifies ? 1 : 0);
    to->set_delay_s(in.delay.count());
    to->set_lasting(in.is_lasting ? 1 : 0);
    to->set_kept(in.is_kept ? 1 : 0);
    to->set_pay_by_ms(in.pay_by.time_since_epoch().count());
    if (in.alternative) {
      put(to->mutable_alternative(), *in.alternative);
    }
  }
  void operator()(order_reserved const& in) const {
    auto* const to = out->mutable_order_reserved();
    put(to->mutable_order(), in.order);
    to->set_account(std::to_underlying(in.account));
    to->set_currency(in.money.code.data(), in.money.code.size());
    to->set_expires_at_ms(in.expires_at.time_since_epoch().count());
    for (auto const& ticket : in.tickets) {
      put(to->add_tickets(), ticket);
    }
    if (in.replaces) {
      auto* const old = to->mutable_replaces();
      put(old->mutable_order(), in.replaces->order);
      old->set_tickets(in.replaces->tickets.data(), in.replaces->tickets.size());
      old->set_fee(count(in.replaces->fee));
      old->set_difference_fee(count(in.replaces->difference_fee));
      old->set_reclaimed(count(in.replaces->reclaimed));
      old->set_uncollected(count(in.replaces->uncollected));
      old->set_keeps_places(in.replaces->keeps_places ? 1 : 0);
      old->set_split(in.replaces->is_split ? 1 : 0);
      put(old->mutable_others(), in.replaces->others);
      put(old->mutable_rebooks(), in.replaces->rebooks);
    }
    to->set_channel(static_cast<wire::SalesChannel>(in.channel));
    if (in.admitted) {
      put(to->mutable_admitted(), *in.admitted);
    }
    to->set_accepted_terms(in.accepted_terms);
    if (in.promo) {
      to->mutable_promo()->set_code(in.promo->code);
      to->mutable_promo()->set_discount(count(in.promo->discount));
    }
  }
  void operator()(promo_code_defined const& in) const {
    auto* const to = out->mutable_promo_code_defined();
    auto const& terms = in.terms;
    to->set_code(in.code);
    to->set_enabled(in.enabled ? 1 : 0);
    to->set_percent_off(terms.percent_off);
    to->set_amount_off(count(terms.amount_off));
    to->set_currency(terms.money.code.data(), terms.money.code.size());
    if (terms.valid_from) {
      to->mutable_valid_from()->set_at_ms(terms.valid_from->time_since_epoch().count());
    }
    if (terms.valid_until) {
      to->mutable_valid_until()->set_at_ms(terms.valid_until->time_since_epoch().count());
    }
    if (terms.first_travel_day) {
      to->mutable_first_travel_day()->set_day(terms.first_travel_day->days);
    }
    if (terms.last_travel_day) {
      to->mutable_last_travel_day()->set_day(terms.last_travel_day->days);
    }
    to->set_minimum_total(count(terms.minimum_total));
    to->set_max_uses(terms.max_uses);
    to->set_max_uses_per_account(terms.max_uses_per_account);
  }
  void operator()(order_cancelled const& in) const {
    auto* const to = out->mutable_order_cancelled();
    put(to->mutable_order(), in.order);
    to->set_counted_on(in.counted_on.days);
    to->set_fifths(in.fifths);
    to->set_cause(static_cast<wire::RefundCause>(in.cause));
    put(to->mutable_refunded_to(), in.refunded_to);
  }
  void operator()(order_expired const& in) const {
    auto* const to = out->mutable_order_expired();
    put(to->mutable_order(), in.order);
    to->set_counted_on(in.counted_on.days);
    to->set_fifths(in.fifths);
    put(to->mutable_refunded_to(), in.refunded_to);
  }
  void operator()(payment_captured const& in) const {
    auto* const to = out->mutable_payment_captured();
    put(to->mutable_order(), in.order);
    to->set_method(to_wire<wire::PaymentMethod>(in.method));
    to->set_amount(count(in.amount));
    to->set_test(in.is_test);
    to->set_opening(in.is_opening ? 1U : 0U);
    to->set_announces_opening(in.announces_opening ? 1U : 0U);
  }
  void operator()(order_ticketed const& in) const {
    put(out->mutable_order_ticketed()->mutable_order(), in.order);
  }
  void operator()(tickets_refunded const& in) const {
    auto* const to = out->mutable_tickets_refunded();
    put(to->mutable_order(), in.order);
    to->set_tickets(in.tickets.data(), in.tickets.size());
    to->set_amount(count(in.amount));
    to->set_fee(count(in.fee));
    to->set_cause(static_cast<wire::RefundCause>(in.cause));
    to->set_staff(std::to_underlying(in.staff));
    to->set_reason(static_cast<wire::WaiverReason>(in.reason));
    to->set_voucher(std::to_underlying(in.voucher));
    to->set_reclaimed(count(in.reclaimed));
    to->set_uncollected(count(in.uncollected));
    put(to->mutable_refunded_to(), in.refunded_to);
    to->set_partial(in.is_partial ? 1U : 0U);
    to->set_returned_code(in.returned_code);
  }
  void operator()(tickets_changed const& in) const {
    auto* const to = out->mutable_tickets_changed();
    put(to->mutable_order(), in.order);
    put(to->mutable_old_order(), in.old_order);
    put(to->mutable_others(), in.others);
    to->set_retaken_code(in.retaken_code);
    to->set_credit(count(in.credit));
    to->set_returned(count(in.returned));
    to->set_cause(static_cast<wire::RefundCause>(in.cause));
    put(to->mutable_refunded_to(), in.refunded_to);
  }
  void operator()(order_waitlisted const& in) const {
    auto* const to = out->mutable_order_waitlisted();
    put(to->mutable_order(), in.order);
    to->set_account(std::to_underlying(in.account));
    to->set_currency(in.money.code.data(), in.money.code.size());
    to->set_pay_by_ms(in.pay_by.time_since_epoch().count());
    to->set_ends_at_ms(in.ends_at.time_since_epoch().count());
    to->set_deposit(count(in.deposit));
    to->set_accepted_terms(in.accepted_terms);
    if (in.promo) {
      to->mutable_promo()->set_code(in.promo->code);
      to->mutable_promo()->set_discount(count(in.promo->discount));
    }
    for (auto const& who : in.passengers) {
      auto* const part = to->add_passengers();
      part->set_passenger(std::to_underlying(who.passenger));
      part->set_document(std::to_underlying(who.document));
      part->set_type(to_wire<wire::PassengerType>(who.type));
      if (!who.offer.empty()) put(part->mutable_offer(), *who.offer);
      part->set_on_lap(who.on_lap ? 1 : 0);
    }
    for (auto const& wish : in.wishes) {
      put(to->add_wishes(), wish);
    }
    if (in.added) {
      auto* const part = to->mutable_added();
      part->set_known(in.added->known);
      part->set_before_s(in.added->before.count());
      part->set_moment_ms(in.added->moment.time_since_epoch().count());
    }
    if (in.admitted) {
      put(to->mutable_admitted(), *in.admitted);
    }
  }
  void operator()(order_widened const& in) const {
    auto* const to = out->mutable_waitlist_changed()->mutable_widened();
    put(to->mutable_order(), in.order);
    to->set_known(in.known);
    for (auto const& wish : in.wishes) {
      put(to->add_wishes(), wish);
    }
  }
  void operator()(order_granted const& in) const {
    auto* const to = out->mutable_order_granted();
    put(to->mutable_order(), in.order);
    for (auto const& ticket : in.tickets) {
      put(to->add_tickets(), ticket);
    }
    to->set_returned(count(in.returned));
    to->set_discount(count(in.discount));
    put(to->mutable_refunded_to(), in.refunded_to);
  }
  void operator()(departure_cancelled const& in) const {
    auto* const to = out->mutable_departure_changed();
    put(to->mutable_departure(), in.departure);
    to->mutable_cancelled()->set_withdrawn(in.withdrawn ? 1 : 0);
    to->mutable_cancelled()->set_keeps_tickets(in.keeps_tickets ? 1 : 0);
    for (auto const& order : in.absent) {
      put(to->mutable_cancelled()->add_absent(), order);
    }
    for (auto const& other : in.replacements) {
      put(to->mutable_cancelled()->add_replacements(), other);
    }
  }
  void operator()(departure_shortened const& in) const {
    auto* const to = out->mutable_departure_changed();
    put(to->mutable_departure(), in.departure);
    to->mutable_shortened()->set_from(std::to_underlying(in.from));
    to->mutable_shortened()->set_to(std::to_underlying(in.to));
    to->mutable_shortened()->set_keeps_tickets(in.keeps_tickets ? 1 : 0);
    for (auto const& order : in.absent) {
      put(to->mutable_shortened()->add_absent(), order);
    }
    for (auto const& other : in.replacements) {
      put(to->mutable_shortened()->add_replacements(), other);
    }
  }
  void operator()(departure_restocked const& in) const {
    auto* const changed = out->mutable_departure_changed();
    put(changed->mutable_departure(), in.departure);
    auto* const to = changed->mutable_restocked();
    to->set_keeps_tickets(in.keeps_tickets ? 1 : 0);
    to->set_at(std::to_underlying(in.at));
    for (auto const& order : in.absent) {
      put(to->add_absent(), order);
    }
    put_blocks(to, in.blocks);
    to->set_formation(in.formation);
    to->set_layout(in.layout);
    for (auto const& stock : in.classes) {
      put(to->add_classes(), stock);
    }
    for (auto const& place : in.places) {
      auto* const part = to->add_places();
      put(part->mutable_order(), place.order);
      part->set_ticket(place.ticket);
      part->set_place(static_cast<wire::TicketPlace>(place.place));
      part->set_seat(std::to_underlying(place.seat));
      part->set_coach(place.coach);
      part->set_label(place.label);
      part->set_former_coach(place.former_coach);
      part->set_former_label(place.former_label);
    }
    for (auto const& other : in.replacements) {
      put(to->add_replacements(), other);
    }
  }
  void operator()(disruption_served const& in) const {
    auto* const to = out->mutable_departure_changed();
    put(to->mutable_departure(), in.departure);
    to->mutable_served();
  }
  void operator()(check_in_undone const& in) const {
    auto* const changed = out->mutable_departure_changed();
    put(changed->mutable_departure(), in.departure);
    auto* const to = changed->mutable_check_in_undone();
    put(to->mutable_order(), in.order);
    to->set_ticket(in.ticket);
    to->set_staff(std::to_underlying(in.staff));
  }
  void operator()(ticket_checked_in const& in) const {
    auto* const changed = out->mutable_departure_changed();
    put(changed->mutable_departure(), in.departure);
    auto* const to = changed->mutable_checked_in();
    put(to->mutable_order(), in.order);
    to->set_ticket(in.ticket);
    to->set_seen_at_ms(in.seen_at.time_since_epoch().count());
    to->set_staff(std::to_underlying(in.staff));
  }
  void operator()(payment_begun const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_begun();
    put(to->mutable_payment(), in.payment);
    put(to->mutable_order(), in.order);
    to->set_account(std::to_underlying(in.account));
    to->set_method(to_wire<wire::PaymentMethod>(in.method));
    to->set_currency(in.money.code.data(), in.money.code.size());
    to->set_amount(count(in.amount));
    to->set_staff(std::to_underlying(in.staff));
    to->set_tender(in.tender.code);
    to->set_tender_name(in.tender.name);
  }
  void operator()(sale_voided const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_sale_voided();
    put(to->mutable_order(), in.order);
    to->set_account(std::to_underlying(in.account));
    to->set_staff(std::to_underlying(in.staff));
    to->set_promo_code(in.promo_code);
  }
  void operator()(fee_returned const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_fee_returned();
    put(to->mutable_order(), in.order);
    to->set_amount(count(in.amount));
    to->set_staff(std::to_underlying(in.staff));
    to->set_reason(static_cast<wire::WaiverReason>(in.reason));
    put(to->mutable_refunded_to(), in.refunded_to);
  }
  void operator()(tickets_compensated const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_compensated();
    put(to->mutable_order(), in.order);
    for (auto const& each : in.tickets) {
      auto* const ticket = to->add_tickets();
      ticket->set_index(each.ticket);
      ticket->set_amount(count(each.amount));
    }
    to->set_delay_s(in.delay.count());
    to->set_staff(std::to_underlying(in.staff));
    to->set_voucher(std::to_underlying(in.voucher));
    put(to->mutable_refunded_to(), in.refunded_to);
  }
  void operator()(payment_received const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_received();
    put(to->mutable_payment(), in.payment);
    if (in.pays_for) {
      put(to->mutable_pays_for(), *in.pays_for);
    }
    to->set_reference(in.reference);
    to->set_excess(count(in.excess));
  }
  void operator()(payment_ended const& in) const {
    put(out->mutable_money_moved()->mutable_ended(), in.payment);
  }
  void operator()(payout_settled const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_paid_out();
    put(to->mutable_payment(), in.payment);
    to->set_number(in.number);
    to->set_amount(count(in.amount));
    to->set_reference(in.reference);
    to->set_staff(std::to_underlying(in.staff));
    to->set_covered(count(in.covered));
    to->set_outside_provider(in.outside_provider ? 1U : 0U);
  }
  static void put_reversal(auto* to, reversal const& in) {
    to->set_kind(to_wire<wire::ReversalKind>(in.kind));
    to->set_state(to_wire<wire::ReversalState>(in.state));
    to->set_reference(in.reference);
    to->set_amount(count(in.amount));
    to->set_reason(in.reason);
    to->set_as_of_ms(in.as_of.time_since_epoch().count());
    to->set_payout(in.payout);
  }
  static void put_archived(wire::ArchivedPayment* to, archived_payment const& in) {
    put(to->mutable_payment(), in.payment);
    put(to->mutable_order(), in.row.order);
    to->set_account(std::to_underlying(in.row.account));
    to->set_method(to_wire<wire::PaymentMethod>(in.row.method));
    to->set_currency(in.row.money.code.data(), in.row.money.code.size());
    to->set_amount(count(in.row.amount));
    to->set_begun_at_ms(in.row.begun_at.time_since_epoch().count());
    to->set_last_at_ms(in.row.last_at.time_since_epoch().count());
    to->set_state(to_wire<wire::PaymentState>(in.row.state));
    if (in.row.pays_for) {
      put(to->mutable_pays_for(), *in.row.pays_for);
    }
    to->set_reference(in.row.reference);
    for (auto const& payout : in.row.payouts) {
      auto* const one = to->add_payouts();
      one->set_amount(count(payout.amount));
      one->set_since_ms(payout.since.time_since_epoch().count());
      one->set_settled(payout.settled ? 1U : 0U);
      one->set_outside_provider(payout.outside_provider ? 1U : 0U);
    }
    for (auto const& each : in.row.reversals) {
      put_reversal(to->add_reversals(), each);
    }
    to->set_covered(count(in.row.covered));
    to->set_kept_until_ms(in.kept_until.time_since_epoch().count());
  }
  void operator()(payments_archived const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_archived();
    to->set_number(in.number);
    for (auto const& each : in.payments) {
      put_archived(to->add_payments(), each);
    }
  }
  void operator()(payment_restored const& in) const {
    put_archived(out->mutable_money_moved()->mutable_restored(), in.what);
  }
  void operator()(card_ordered const& in) const {
    auto* const to = out->mutable_card_changed()->mutable_ordered();
    put(to->mutable_order(), in.order);
    to->set_account(std::to_underlying(in.account));
    to->set_currency(std::string{in.money.text()});
    to->set_expires_at_ms(in.expires_at.time_since_epoch().count());
    to->set_channel(static_cast<wire::SalesChannel>(in.channel));
    put(to->mutable_card(), in.card);
    to->set_accepted_terms(in.accepted_terms);
  }
  void operator()(order_recalled const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_order_recalled();
    put(to->mutable_order(), in.order);
    to->set_number(in.number);
    to->set_request(in.request);
    to->set_digest(in.digest);
    to->set_account(std::to_underlying(in.account));
    to->set_currency(std::string{in.money.text()});
    to->set_channel(static_cast<wire::SalesChannel>(in.channel));
    to->set_method(to_wire<wire::PaymentMethod>(in.method));
    to->set_sold_at_ms(in.sold_at.time_since_epoch().count());
    for (auto const& ticket : in.tickets) {
      put(to->add_tickets(), ticket);
    }
    if (in.pass) {
      put(to->mutable_pass(), *in.pass);
    }
    to->set_gone(in.gone.words[0]);
    to->set_more_gone(more_tickets_of(in.gone));
    to->set_fares(count(in.fares));
    to->set_fees(count(in.fees));
    put(to->mutable_stand_ins(), in.stand_ins);
  }
  void operator()(tender_corrected const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_tender_corrected();
    put(to->mutable_order(), in.order);
    to->set_number(in.number);
    to->set_request(in.request);
    to->set_digest(in.digest);
    to->set_staff(std::to_underlying(in.staff));
    to->set_drawer(std::to_underlying(in.drawer));
    to->set_currency(std::string{in.money.text()});
    to->set_amount(count(in.amount));
    to->set_former_tender(in.from);
    to->set_tender(in.to.code);
    to->set_tender_name(in.to.name);
    for (auto const id : in.payments) {
      put(to->add_payments(), id);
    }
  }
  void operator()(card_issued const& in) const {
    auto* const to = out->mutable_card_changed()->mutable_issued();
    put(to->mutable_order(), in.order);
    to->set_voucher(std::to_underlying(in.voucher));
  }
  void operator()(card_refunded const& in) const {
    auto* const to = out->mutable_card_changed()->mutable_refunded();
    put(to->mutable_order(), in.order);
    to->set_amount(count(in.amount));
    to->set_fee(count(in.fee));
    to->set_cause(static_cast<wire::RefundCause>(in.cause));
    to->set_staff(std::to_underlying(in.staff));
    to->set_reason(static_cast<wire::WaiverReason>(in.reason));
    to->set_voucher(std::to_underlying(in.voucher));
    put(to->mutable_refunded_to(), in.refunded_to);
  }
  void operator()(discount_returned const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_discount_returned();
    put(to->mutable_order(), in.order);
    to->set_amount(count(in.amount));
    to->set_cause(static_cast<wire::RefundCause>(in.cause));
    to->set_voucher(std::to_underlying(in.voucher));
    put(to->mutable_refunded_to(), in.refunded_to);
  }
  void operator()(card_closed const& in) const {
    put(out->mutable_card_changed()->mutable_closed(), in.order);
  }
  void operator()(voucher_redeemed const& in) const {
    auto* const to = out->mutable_card_changed()->mutable_voucher_redeemed();
    put(to->mutable_order(), in.order);
    to->set_voucher(std::to_underlying(in.voucher));
    put(to->mutable_payment(), order_id{in.payment.high, in.payment.low});
    to->set_currency(std::string{in.money.text()});
    to->set_amount(count(in.amount));
  }
  void operator()(voucher_adjusted const& in) const {
    auto* const to = out->mutable_card_changed()->mutable_voucher_adjusted();
    to->set_voucher(std::to_underlying(in.voucher));
    to->set_currency(std::string{in.money.text()});
    to->set_amount(count(in.amount));
    to->set_staff(std::to_underlying(in.staff));
    to->set_is_final(in.is_final ? 1U : 0U);
    to->set_opening(in.is_opening ? 1U : 0U);
  }
  void operator()(student_trips_forgotten const& in) const {
    out->mutable_student_trips_forgotten()->set_before(in.before.days);
  }
  void operator()(reversal_recorded const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_reversal();
    put(to->mutable_payment(), in.payment);
    put_reversal(to, in.what);
    to->set_reopens(in.reopens ? 1U : 0U);
    to->set_voucher(std::to_underlying(in.voucher));
  }
  void operator()(payments_forgotten const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_forgotten();
    for (auto const& payment : in.payments) {
      put(to->add_payments(), payment);
    }
  }
  void operator()(balance_changed const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_balance();
    to->set_account(std::to_underlying(in.account));
    to->set_currency(in.money.code.data(), in.money.code.size());
    to->set_amount(count(in.amount));
    to->set_staff(std::to_underlying(in.staff));
  }
  void operator()(day_closed const& in) const {
    auto* const to = out->mutable_money_moved()->mutable_day_closed();
    to->set_day(in.day.days);
    for (auto const& line : in.balances) {
      auto* const one = to->add_balances();
      one->set_currency(line.money.code.data(), line.money.code.size());
      one->set_account(line.account);
      one->set_balance(count(line.balance));
    }
  }
  void operator()(hall_opened const& in) const {
    auto* const hall = out->mutable_hall_changed();
    hall->set_sale(in.sale);
    auto* const to = hall->mutable_opened();
    to->set_first_day(in.first_day.days);
    to->set_last_day(in.last_day.days);
    for (auto const service : in.services) {
      to->add_services()->set_number(std::to_underlying(service));
    }
    to->set_ends_at_ms(in.ends_at.time_since_epoch().count());
  }
  void operator()(hall_closed const& in) const {
    out->mutable_hall_changed()->set_sale(in.sale);
    out->mutable_hall_changed()->mutable_closed();
  }
  void operator()(waitlist_served const& in) const {
    put(out->mutable_waitlist_changed()->mutable_served(), in.departure);
  }
  void operator()(keys_forgotten const& in) const {
    out->mutable_keys_forgotten()->set_up_to_ms(in.up_to.time_since_epoch().count());
  }
  void operator()(departure_closed const& in) const {
    put(out->mutable_departure_closed()->mutable_departure(), in.departure);
  }
  void operator()(orders_settled const& in) const {
    auto* const to = out->mutable_orders_settled();
    for (auto const& order : in.orders) {
      put(to->add_orders(), order);
    }
  }
};

void put(wire::Record* out, record const& in) {
  out->set_at_ms(in.at.time_since_epoch().count());
  if (in.identity) {
    put(out->mutable_identity(), *in.identity);
  }
  if (in.result) {
    put(out->mutable_result(), *in.result);
  }
  for (auto const& happened : in.events) {
    std::visit(put_event{out->add_events()}, happened);
  }
}

}  // namespace

std::vector<std::byte> encode_messages(std::span<record const> records) {
  auto batch = wire::Batch{};
  for (auto const& one : records) {
    put(batch.add_records(), one);
  }
  auto out = std::vector<std::byte>(1 + batch.ByteSizeLong());
  out.front() = std::byte{1};
  CHECK(batch.SerializeToArray(out.data() + 1, static_cast<int>(out.size() - 1)));
  return out;
}

}  // namespace chepiao::test
