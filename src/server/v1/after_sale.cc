#include "server/v1/after_sale.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/refusals.h"
#include "contract/bookings.h"
#include "contract/orders.h"
#include "contract/products.h"
#include "sales/read_model/funding.h"
#include "server/common/caller.h"
#include "server/common/product_json.h"
#include "server/common/quote_token.h"
#include "server/common/refusals.h"
#include "server/contract/money.h"
#include "server/endpoint/credit_access.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/booking_json.h"
#include "server/v1/endpoints.h"
#include "server/v1/new_order.h"

// Cancellations, refunds and changes. The last two have two steps: a quote, then the same request
// again with that quote. The second step may be taken alone.

namespace chepiao::api::v1 {
namespace {

// The canonical text of a body.
struct after_sale_body {
  std::string whole;
  std::string without_quote;
};

template <typename Command>
result<after_sale_request<Command>> after_sale_request_of(
    request_context const& c,
    std::string_view kind,
    Command request,
    std::optional<contract::text> const& token,
    after_sale_body const& body) {
  auto subject = fmt::format("{} {} {} {}", kind, std::to_underlying(c.caller),
                             to_text(request.order), body.without_quote);
  if (token) {
    request.quoted = cost_in(c.accounts.signature(), subject, *token);
    if (!request.quoted) return refuse(refusal_code::quote_invalid, "quote");
  }
  return after_sale_request<Command>{std::move(request), std::move(subject), body.whole};
}

result<after_sale_body> posted_body(request_context const& c) {
  auto out = after_sale_body{};
  out.whole = TRY(body_meaning(c));
  out.without_quote = TRY(body_meaning(c, "quote"));
  return out;
}

// The text comes from the struct, because an alternative is quoted before its body is posted.
template <typename Command, typename Body>
result<after_sale_request<Command>> booking_request_of(request_context const& c,
                                                       std::string_view kind,
                                                       found_booking const& booking,
                                                       Command request,
                                                       Body body) {
  auto& tickets = request.booking_tickets;
  for (auto i = std::size_t{0}; i < body.ticket_ids.size(); ++i) {
    auto const ticket = parse_ticket_id(body.ticket_ids[i]);
    auto const* const order = ticket ? booking.find(ticket->order) : nullptr;
    if (order == nullptr || ticket->index >= order->tickets.size()) {
      return refuse(refusal_code::unknown_ticket, path_in("ticket_ids", i));
    }
    if (std::ranges::find(tickets, *ticket) == tickets.end()) tickets.push_back(*ticket);
  }
  request.order = tickets.at(0).order;
  request.account = booking.owner();
  auto const whole = contract::to_json(body);
  auto const token = std::exchange(body.quote, std::nullopt);
  return after_sale_request_of(c, kind, std::move(request), token,
                               {whole, contract::to_json(body)});
}

result<leg_request> new_leg_of(timetable const& schedule,
                               auto const& body,
                               std::string const& prefix) {
  auto leg = TRY(resolve_requested_leg(
      schedule, {body.departure_id, body.from, body.to, body.class_}, prefix));
  if (body.seats) {
    leg.seats = contract::list_of(*body.seats, [](contract::SeatChoice const& each) {
      return named_seat{.coach = each.coach, .label = each.seat};
    });
  }
  leg.product = body.product.value_or("");
  return leg;
}

std::vector<std::string> extras_left_behind(auto const& body) {
  auto const& codes = body.without_extras;
  return codes ? std::vector<std::string>(codes->begin(), codes->end())
               : std::vector<std::string>{};
}

template <auto Read>
auto of_own_booking(request_context const& c) -> decltype(Read(c, found_booking{})) {
  auto const booking = TRY(booking_in_path(c, c.caller));
  return Read(c, booking);
}

using v1::too_late;
refusal_id too_late(cancel_order const&, order_status is) {
  return is == order_status::expired ? refusal_code::hold_expired : refusal_code::not_cancellable;
}

// An order that the engine does not know may have left it.
template <typename Value, typename Command>
async_result<Value> or_too_late(request_context const& c,
                                Command const& request,
                                async_result<Value> decided) {
  auto const explain = [&c, request]() -> result<Value> {
    auto const order = TRY(find_stored_order(c, request.order, c.caller));
    return refuse(too_late(request, order.status));
  };
  return std::move(decided).if_refused(refusal_code::unknown_order, [&c, explain] {
    return c.run_on(pool_name::readers, explain, urgency::order_read);
  });
}

// Only a refund as credit has a check that must leave the calling thread.
auto after_credit_check(request_context const& c, auto const& command, auto const& next) {
  if constexpr (requires { command.as_credit; }) {
    if (command.as_credit) {
      auto const check = [&c, command] { return check_credit_reaches_buyer(c, command); };
      return c.run_on(pool_name::readers, check).then(next);
    }
  }
  return next();
}

template <auto Read>
async_result<contract::Quote> quote_after_sale(request_context const& c) {
  auto const request = TRY(Read(c));
  auto const quote = [&c, command = request.command] {
    auto const ask = [&](auto done) { api_orders(c.sales).quote(command, std::move(done)); };
    return or_too_late(c, command, async_result<quote_view>::from(ask));
  };
  return after_credit_check(c, request.command, quote)
      .then([&c, subject = request.subject](quote_view const& cost) -> result<contract::Quote> {
        return quote_json(c, cost, subject);
      });
}

async_result<order_response> submit_after_sale(request_context const& c,
                                               auto const& request,
                                               std::string_view key,
                                               std::string_view meaning) {
  return or_too_late(c, request, submit_order_command(c, request, key, meaning))
      .then([&c](reply decided) { return decided_order(c, std::move(decided)); });
}

async_result<order_response> cancel_own_order(request_context const& c,
                                              result<contract::Empty> const& input) {
  auto const order = TRY(order_id_in_path(c));
  auto const key = TRY(idempotency_key(c.request));
  TRY(input);
  return submit_after_sale(c, cancel_order{.order = order, .account = c.caller}, key, "{}");
}

template <auto Read>
async_result<order_response> refund_own_tickets(request_context const& c) {
  auto const request = TRY(Read(c));
  auto const key = std::string{TRY(idempotency_key(c.request))};
  return after_credit_check(c, request.command, [&c, request, key] {
    return submit_after_sale(c, request.command, key, request.meaning);
  });
}

template <auto Read>
async_result<order_response> change_own_tickets(request_context const& c) {
  auto request = TRY(Read(c));
  auto const key = TRY(idempotency_key(c.request));
  auto& change = request.command;
  change.admitted = TRY(admission_for(c, change));
  change.new_order = c.random.next_order_id(c.time.now());
  return submit_after_sale(c, change, key, request.meaning);
}

async_result<order_response> change_own_extras(request_context const& c) {
  auto request = TRY(read_extras_change(c));
  auto const key = TRY(idempotency_key(c.request));
  request.command.new_order = c.random.next_order_id(c.time.now());
  return submit_after_sale(c, request.command, key, request.meaning);
}

}  // namespace

async_result<order_response> submit_extras_change(request_context const& c,
                                                  change_extras const& request,
                                                  std::string_view key,
                                                  std::string_view meaning) {
  return submit_after_sale(c, request, key, meaning);
}

result<std::vector<std::uint8_t>> ticket_positions(
    std::optional<std::vector<contract::text>> const& ticket_ids, order_id order) {
  auto positions = std::vector<std::uint8_t>{};
  if (!ticket_ids) return positions;
  for (auto const& text : *ticket_ids) {
    auto const ticket = parse_ticket_id(text);
    if (!ticket || ticket->order != order) {
      return refuse(refusal_code::unknown_ticket, path_in("ticket_ids", positions.size()));
    }
    positions.push_back(ticket->index);
  }
  std::ranges::sort(positions);
  auto const repeated = std::ranges::unique(positions);
  positions.erase(repeated.begin(), repeated.end());
  return positions;
}

result<after_sale_request<refund_tickets>> read_refund(request_context const& c) {
  auto refund = refund_tickets{};
  refund.account = c.caller;
  refund.order = TRY(order_id_in_path(c));
  auto const body = TRY(read_input<contract::NewRefund>(c));
  refund.tickets = TRY(ticket_positions(body.ticket_ids, refund.order));
  refund.as_credit = body.as_credit.value_or(false);
  auto const text = TRY(posted_body(c));
  return after_sale_request_of(c, "refund", std::move(refund), body.quote, text);
}

result<after_sale_request<change_tickets>> read_change(request_context const& c) {
  auto change = change_tickets{};
  change.account = c.caller;
  change.order = TRY(order_id_in_path(c));
  auto const body = TRY(read_input<contract::NewChange>(c));
  change.tickets = TRY(ticket_positions(body.ticket_ids, change.order));
  change.leg = TRY(new_leg_of(c.schedule, body, ""));
  change.without_extras = extras_left_behind(body);
  auto const text = TRY(posted_body(c));
  return after_sale_request_of(c, "change", std::move(change), body.quote, text);
}

result<after_sale_request<change_extras>> read_extras_change(request_context const& c) {
  auto change = change_extras{};
  change.account = c.caller;
  change.order = TRY(order_id_in_path(c));
  auto const body = TRY(read_input<contract::ExtrasChange>(c));
  change.part_of_journey = body.part_of_journey.value_or(false);
  for (auto const& each : body.tickets) {
    auto const path = path_in("tickets", change.tickets.size());
    auto const ticket = parse_ticket_id(each.ticket_id);
    if (!ticket || ticket->order != change.order) {
      return refuse(refusal_code::unknown_ticket, path + ".ticket_id");
    }
    auto& extras = change.tickets.emplace_back(change_extras::of_ticket{ticket->index, {}}).extras;
    for (auto const& extra : each.extras) {
      if (extra.legs) {
        return refuse(refusal_code::invalid_field,
                      path_in(path + ".extras", extras.size()) + ".legs");
      }
      extras.push_back(
          {.code = extra.code, .quantity = static_cast<std::uint8_t>(extra.quantity.value_or(1))});
    }
  }
  auto const text = TRY(posted_body(c));
  return after_sale_request_of(c, "extras", std::move(change), body.quote, text);
}

result<after_sale_request<refund_tickets>> read_booking_refund(request_context const& c,
                                                               found_booking const& booking) {
  auto body = TRY(read_input<contract::BookingRefund>(c));
  auto refund = refund_tickets{};
  refund.as_credit = body.as_credit.value_or(false);
  return booking_request_of(c, "refund", booking, std::move(refund), std::move(body));
}

result<after_sale_request<change_tickets>> read_booking_change(request_context const& c,
                                                               found_booking const& booking) {
  auto const body = TRY(read_input<contract::BookingChange>(c));
  return booking_change_of(c, booking, body);
}

result<after_sale_request<change_tickets>> booking_change_of(request_context const& c,
                                                             found_booking const& booking,
                                                             contract::BookingChange const& body) {
  auto change = change_tickets{};
  for (auto i = std::size_t{0}; i < body.legs.size(); ++i) {
    auto& leg = i == 0 ? change.leg : change.onward.emplace_back();
    leg = TRY(new_leg_of(c.schedule, body.legs[i], path_in("legs", i) + '.'));
  }
  change.without_extras = extras_left_behind(body);
  return booking_request_of(c, "change", booking, std::move(change), body);
}

result<std::optional<hall_admission>> admission_for(request_context const& c,
                                                    change_tickets const& change) {
  auto departures = departures_of(change.onward);
  departures.push_back(change.leg.departure);
  return waiting_room_check(c).check(c.caller, c.request, departures);
}

refusal_id too_late(refund_tickets const&, order_status is) {
  return is == order_status::refunded || is == order_status::changed
             ? refusal_code::already_refunded
             : refusal_code::not_refundable;
}

refusal_id too_late(change_tickets const&, order_status is) {
  if (is == order_status::refunded || is == order_status::changed) {
    return refusal_code::already_refunded;
  }
  return is == order_status::ticketed ? refusal_code::change_too_late
                                      : refusal_code::not_changeable;
}

refusal_id too_late(change_extras const&, order_status is) {
  return too_late(change_tickets{}, is);
}

contract::Quote quote_json(request_context const& c,
                           quote_view const& cost,
                           std::string_view subject) {
  auto const money = [&](minor_units amount) { return contract::money(amount, cost.money); };
  auto const line_json = [&](quote_view::line const& line) {
    auto const tickets = ticket_ids_in(ticket_set_of({cost.order, line.tickets}, line.others));
    return contract::QuoteLine{
        .ticket_ids = ticket_ids_json(tickets),
        .price = money(line.price),
        .new_price = contract::only_if(!cost.tickets.empty(), money(line.new_price)),
        .fee = money(line.fee),
        .difference_fee = money(line.difference_fee)};
  };
  auto const promise = quoted_cost{.to_pay = cost.to_pay,
                                   .to_return = cost.to_return,
                                   .fee = cost.fee,
                                   .valid_until = cost.asked_at + c.catalog.limits.quote_lifetime};
  auto out = contract::Quote{.order_id = to_text(cost.order),
                             .quote = token_of(c.accounts.signature(), subject, promise),
                             .valid_until = {promise.valid_until, seconds{0}},
                             .fee = money(cost.fee),
                             .to_pay = money(cost.to_pay),
                             .to_return = money(cost.to_return),
                             .tickets = contract::list_of(cost.lines, line_json)};
  // The first new ticket of each line has the line's position.
  for (auto i = std::size_t{0}; i < std::min(out.tickets.size(), cost.tickets.size()); ++i) {
    out.tickets[i].new_product = product_name_json(cost.tickets[i].offer->product);
  }
  out.lost_discount = contract::only_if(cost.reclaimed > minor_units{}, money(cost.reclaimed));
  out.returned_discount = contract::only_if(cost.restored > minor_units{}, money(cost.restored));
  if (!cost.refunded_to.empty()) {
    out.refunded_to = refund_shares_json(c, shares_by_source(cost.refunded_to), cost.money,
                                         cost.unusable_vouchers);
  }
  out.already_returned =
      contract::only_if(cost.already_returned > minor_units{}, money(cost.already_returned));
  out.used = contract::only_if(cost.used > minor_units{}, money(cost.used));
  if (cost.promo) {
    out.promo_code = cost.promo->code;
    out.discount = money(cost.promo->discount);
  }
  return out;
}

void add_after_sale_endpoints(endpoint_table& table) {
  table.add<op::cancelOrder>(cancel_own_order);
  table.add<op::quoteRefund>(quote_after_sale<read_refund>);
  table.add<op::quoteChange>(quote_after_sale<read_change>);
  table.add<op::refundTickets>(refund_own_tickets<read_refund>);
  table.add<op::changeTickets>(change_own_tickets<read_change>);
  table.add<op::quoteExtras>(quote_after_sale<read_extras_change>);
  table.add<op::changeExtras>(change_own_extras);
  table.add<op::quoteBookingRefund>(quote_after_sale<of_own_booking<read_booking_refund>>);
  table.add<op::quoteBookingChange>(quote_after_sale<of_own_booking<read_booking_change>>);
  table.add<op::refundBooking>(refund_own_tickets<of_own_booking<read_booking_refund>>);
  table.add<op::changeBooking>(change_own_tickets<of_own_booking<read_booking_change>>);
}

}  // namespace chepiao::api::v1
