#include "back_office/reports/order_states.h"

namespace chepiao::reports {
namespace {

void visit_journey(auto& j, auto& codec) {
  codec.fields(j.departure.service, j.departure.day.days, j.from, j.to, j.pair);
}

void visit_ticket_set(auto& tickets, auto& codec) {
  for (auto& part : codec.length(tickets)) {
    codec.fields(part.order.high, part.order.low);
    visit_ticket_mask(part.tickets, codec);
  }
}

void visit_products(auto& sold, auto& codec) {
  codec.fields(sold.passenger);
  for (auto& line : codec.length(sold.lines)) {
    codec.fields(line.kind, line.code, line.amount);
  }
}

void visit_state(auto& o, auto& codec) {
  codec.fields(o.money.code[0], o.money.code[1], o.money.code[2], o.channel, o.method,
               o.is_left_out, o.booking.high, o.booking.low);
  for (auto& ticket : codec.length(o.tickets)) {
    visit_journey(ticket.journey, codec);
    codec.fields(ticket.place_class, ticket.price);
    visit_products(ticket.products, codec);
  }
  visit_products(o.card, codec);
  visit_ticket_set(o.disrupted, codec);
  for (auto& part : codec.length(o.payments.parts())) {
    codec.fields(part.is_voucher, part.left);
  }
  if (codec.presence(o.replaces)) {
    auto& change = *o.replaces;
    codec.fields(change.order.high, change.order.low, change.fee, change.difference_fee,
                 change.keeps_places, change.tickets);
    visit_ticket_set(change.rebooks, codec);
  }
  if (codec.presence(o.waits)) {
    visit_journey(o.waits->first_choice, codec);
    codec.fields(o.waits->passengers);
    if (codec.presence(o.waits->joined_on)) codec.fields(o.waits->joined_on->days);
  }
}

}  // namespace

void order_state::pack(field_packer& out) const {
  visit_state(*this, out);
}

void order_state::unpack(field_unpacker in) {
  visit_state(*this, in);
}

}  // namespace chepiao::reports
