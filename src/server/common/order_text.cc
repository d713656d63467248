#include "server/common/order_text.h"

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

#include "platform/base/bytes.h"
#include "identity/accounts/document.h"
#include "platform/base/order_reference.h"
#include "platform/text/json_text.h"
#include "platform/text/utf8.h"
#include "sales/live_catalog/offset_at.h"
#include "server/common/document_json.h"
#include "server/common/leg_facts_text.h"
#include "server/common/order_legs_text.h"
#include "server/common/place_class_text.h"
#include "server/common/product_json.h"
#include "server/common/waiting_text.h"
#include "server/contract/writer.h"

namespace chepiao::api {
namespace {

// The engine may not know the whole chain of a booking of an earlier release. If the store has not
// seen the order yet, the booking is new and the engine is right.
order_id first_order_of(order_store& orders, order_view const& order) {
  if (!order.replaces) return order.order;
  auto const earliest = orders.find(order.booking());
  return earliest ? earliest->booking : order.booking();
}

void append_ticket(std::string& out,
                   order_text const& with,
                   order_view const& order,
                   std::size_t index) {
  auto const& ticket = order.tickets[index];
  auto const gone = order.refunded.has(index);
  auto const changed = order.changed.has(index);
  out += "{\"ticket_id\":\"";
  append_text(out, ticket_id{.order = order.order, .index = static_cast<std::uint8_t>(index)});
  out += "\",\"passenger\":{";
  with.append_passenger_fields(out, ticket.passenger, order.booking(),
                               passenger_type_code(ticket.type, ticket.offer->passenger));
  out += "},\"leg\":";
  append_number(out, ticket.leg + 1);
  out += ",\"departure_id\":\"";
  append_text(out, ticket.departure);
  out += '"';
  append_ticket_route(out, with.names, order.routes.at(index));
  append_class(out, with.schedule, ticket.place_class);
  out += ",\"coach\":";
  append_quoted(out, ticket.coach);
  out += ",\"seat\":";
  append_quoted(out, ticket.label);
  out += ",\"place\":\"";
  out += api::text_of(ticket.place);
  out += "\",\"price\":";
  append_money(out, ticket.price, order.money);
  if (!ticket.offer.empty()) {
    append_offer_fields(out, *ticket.offer, order.money);
  }
  out += order.is_test ? ",\"test\":true" : "";
  out += ",\"status\":\"";
  out += status_name(changed ? order_status::changed
                     : gone  ? order_status::refunded
                             : order.status);
  out += order.checked_in.has(index) ? "\",\"checked_in\":true}" : "\"}";
}

// Of a change: what the order was given for.
void append_replaced(std::string& out, order_view const& order) {
  out += ",\"replaces\":";
  if (!order.replaces) {
    out += "null";
    return;
  }
  auto const& old = *order.replaces;
  out += "{\"order_id\":\"";
  append_text(out, old.order);
  out += "\",\"reference\":\"";
  append_text(out, reference_of(old.order));
  out += "\",\"ticket_ids\":[";
  auto replaced = old.parts();
  add_to(replaced, ticket_ids_in(old.rebooks));
  for (auto const ticket : ticket_ids_in(replaced)) {
    out += out.back() == '[' ? "\"" : ",\"";
    append_text(out, ticket);
    out += '"';
  }
  out += "],\"fee\":";
  append_money(out, old.fee, order.money);
  out += old.keeps_places ? ",\"extras_only\":true}" : "}";
}

void append_card(std::string& out,
                 order_text const& with,
                 order_view const& order,
                 seconds offset) {
  auto const& [terms, rides_used] = order.card.value();
  out += ",\"card\":{";
  auto fields = contract::writer{out};
  fields.required("kind", contract::text{kind_name(terms.kind)});
  fields.required("code", contract::text{terms.name.code});
  fields.required("name", contract::text{terms.name.name_zh});
  fields.required("name_en", contract::text{terms.name.name_en});
  fields.required("refundable_until", contract::timestamp{terms.refundable_until, offset});
  fields.optional("test", contract::only_if(order.is_test, true));
  if (terms.kind == product_kind::pass) {
    out += ",\"holder\":{";
    with.append_passenger_fields(out, terms.holder, order.booking(),
                                 passenger_type_code(terms.holder_type, terms.holder_category));
    out += '}';
    fields.required("first_day", terms.first_day);
    fields.required("last_day", terms.last_day);
    fields.required("rides", contract::only_if(terms.rides > 0, contract::integer{terms.rides}));
    fields.required("rides_used", contract::integer{rides_used});
    fields.required("scope", scope_json(with.schedule, terms.scope));
    fields.required("refund_fee_percent", contract::integer{terms.refund_fee_percent});
  }
  out += '}';
}

void append_voucher_amounts(std::string& out, order_view const& order) {
  if (order.vouchers.redeemed > minor_units{}) {
    out += ",\"paid_by_voucher\":";
    append_money(out, order.vouchers.redeemed, order.money);
  }
  if (order.vouchers.credited > minor_units{}) {
    out += ",\"refunded_as_credit\":";
    append_money(out, order.vouchers.credited, order.money);
  }
}

// Offset to show an order's own times with: that of its first boarding, or of the one that is liked
// best where it waits; for a card, the operator's.
seconds offset_of(timetable const& schedule, order_view const& order) {
  for (auto const& route : order.routes) {
    if (is_known(route.sold)) {
      return offset_at(schedule, route.sold.from, order.created_at);
    }
  }
  return order.waits_for ? offset_at(schedule, order.waits_for->wishes.front(), order.created_at)
                         : order.card    ? schedule.operator_offset(order.created_at)
                                         : seconds{0};
}

}  // namespace

std::string_view text_of(document_type type) {
  return document_type_name(type);
}

std::string masked_name(std::string_view name) {
  auto out = std::string{};
  auto first = true;
  for (auto const c : name) {
    auto const continues = is_utf8_continuation(c);
    if (c == ' ') {
      out += c;
      first = true;
    } else if (first || (continues && out.back() != '*')) {
      out += c;
      first = false;
    } else if (!continues) {
      out += '*';
    }
  }
  return out;
}

std::optional<masked_traveller> readable(identity const& people, passenger_id id, order_id booking) {
  try {
    return people.find(id, booking);
  } catch (corrupt_bytes const&) {
    return std::nullopt;
  }
}

std::string order_text::operator()(order_view const& order) const {
  auto out = std::string{};
  out.reserve(1024 + 768 * order.tickets.size());
  append(out, order);
  return out;
}

void order_text::append(std::string& out, order_view const& order) const {
  auto const offset = offset_of(schedule, order);
  out += "{\"order_id\":\"";
  append_text(out, order.order);
  out += "\",\"reference\":\"";
  append_text(out, reference_of(order.order));
  auto const booking = first_order_of(orders, order);
  out += "\",\"booking_id\":\"";
  append_text(out, booking);
  out += "\",\"booking_reference\":\"";
  append_text(out, reference_of(booking));
  out += "\",\"status\":\"";
  out += status_name(order.status);
  out += "\",\"created_at\":";
  append_time(out, order.created_at, offset);
  out += ",\"hold_expires_at\":";
  if (order.status == order_status::reserved || order.status == order_status::init) {
    append_time(out, order.expires_at, offset);
  } else {
    out += "null";
  }
  out += ",\"total\":";
  append_money(out, order.total, order.money);
  if (order.promo) {
    out += ",\"promo_code\":";
    append_quoted(out, order.promo->code);
    out += ",\"discount\":";
    append_money(out, order.promo->discount, order.money);
  }
  out += ",\"due\":";
  if (order.status == order_status::reserved || order.status == order_status::init) {
    append_money(out, order.due, order.money);
  } else {
    out += "null";
  }
  out += ",\"refunded\":";
  append_money(out, order.returned, order.money);
  append_voucher_amounts(out, order);
  if (order.card) {
    append_card(out, *this, order, offset);
  }
  append_replaced(out, order);
  out += ",\"legs\":";
  append_order_legs(out, names, order);
  out += ",\"tickets\":[";
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    out += i == 0 ? "" : ",";
    append_ticket(out, *this, order, i);
  }
  out += "],\"waits_for\":";
  if (order.waits_for) {
    append_waiting(out, schedule, names, order);
  } else {
    out += "null";
  }
  out += '}';
}

// What is left of a person who was erased is the type that priced the ticket.
void order_text::append_passenger_fields(std::string& out,
                                         passenger_id id,
                                         order_id booking,
                                         std::string_view type) const {
  auto const known = readable(people, id, booking);
  auto const name = known ? known->name : "";
  out += "\"name\":";
  append_quoted(out, names_are_masked ? masked_name(name) : name);
  out += ",\"document_type\":";
  append_document_type(out, known ? known->document : document_type::none);
  out += ",\"document_number\":";
  append_quoted(out, known ? known->masked_number : "");
  out += ",\"type\":";
  append_quoted(out, type);
}

bool order_text::is_at_hand(order_view const& order) const {
  return !order.replaces && !order.card &&
         std::ranges::all_of(order.tickets, [&](held_ticket const& ticket) {
           return people.is_at_hand(ticket.passenger, order.booking());
         });
}

std::string state_text(order_view const& order) {
  auto out = std::string{"{\"status\":\""};
  out += status_name(order.status);
  out += "\",\"tickets\":";
  append_number(out, order.tickets.size());
  out += ",\"given_back\":";
  append_number(out, order.refunded.count());
  out += ",\"total\":";
  append_money(out, order.total, order.money);
  out += ",\"returned\":";
  append_money(out, order.returned, order.money);
  return out + '}';
}

}  // namespace chepiao::api
