#include "server/v1/after_sale.h"

#include <algorithm>
#include <bit>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/refusals.h"
#include "contract/orders.h"
#include "platform/base/rng.h"
#include "server/common/caller.h"
#include "server/common/quote_token.h"
#include "server/common/refusals.h"
#include "server/contract/money.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/endpoints.h"
#include "server/v1/new_order.h"

// Cancellations, refunds and changes. The last two have two steps: a quote, then the same request
// again with that quote. The second step may be taken alone.

namespace chepiao::api::v1 {
namespace {

template <typename Command>
result<after_sale_request<Command>> after_sale_request_of(
    request_context const& c,
    std::string_view kind,
    Command request,
    std::optional<contract::text> const& token) {
  auto const without_quote = TRY(body_meaning(c, "quote"));
  auto subject = fmt::format("{} {} {} {}", kind, std::to_underlying(c.caller),
                             to_text(request.order), without_quote);
  if (token) {
    request.quoted = cost_in(c.accounts.signature(), subject, *token);
    if (!request.quoted) return refuse(refusal_code::quote_invalid, "quote");
  }
  auto meaning = TRY(body_meaning(c));
  return after_sale_request<Command>{std::move(request), std::move(subject), std::move(meaning)};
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

template <auto Read>
async_result<contract::Quote> quote_after_sale(request_context const& c) {
  auto const request = TRY(Read(c));
  auto const ask = [&](auto done) { c.sales.quote(request.command, std::move(done)); };
  return or_too_late(c, request.command, async_result<quote_view>::from(ask))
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

async_result<order_response> refund_own_tickets(request_context const& c) {
  auto const request = TRY(read_refund(c));
  auto const key = TRY(idempotency_key(c.request));
  return submit_after_sale(c, request.command, key, request.meaning);
}

async_result<order_response> change_own_tickets(request_context const& c) {
  auto request = TRY(read_change(c));
  auto const key = TRY(idempotency_key(c.request));
  auto& change = request.command;
  change.admitted = TRY(waiting_room_check(c).check(c.caller, c.request, {change.leg.departure}));
  change.new_order = c.random.next_order_id(c.time.now());
  return submit_after_sale(c, change, key, request.meaning);
}

}  // namespace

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
  return after_sale_request_of(c, "refund", std::move(refund), body.quote);
}

result<after_sale_request<change_tickets>> read_change(request_context const& c) {
  auto change = change_tickets{};
  change.account = c.caller;
  change.order = TRY(order_id_in_path(c));
  auto const body = TRY(read_input<contract::NewChange>(c));
  change.tickets = TRY(ticket_positions(body.ticket_ids, change.order));
  change.leg =
      TRY(resolve_leg(c.schedule, {body.departure_id, body.from, body.to, body.class_}, ""));
  if (body.seats) {
    change.leg.seats = contract::list_of(*body.seats, [](contract::SeatChoice const& each) {
      return named_seat{.coach = each.coach, .label = each.seat};
    });
  }
  return after_sale_request_of(c, "change", std::move(change), body.quote);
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

contract::Quote quote_json(request_context const& c,
                           quote_view const& cost,
                           std::string_view subject) {
  auto const money = [&](minor_units amount) { return contract::money(amount, cost.money); };
  auto const line_json = [&](quote_view::line const& line) {
    auto ids = std::vector<contract::text>{};
    for (auto left = line.tickets; left != 0; left &= left - 1) {
      auto const index = static_cast<std::uint8_t>(std::countr_zero(left));
      append_text(ids.emplace_back(), ticket_id{.order = cost.order, .index = index});
    }
    return contract::QuoteLine{
        .ticket_ids = std::move(ids),
        .price = money(line.price),
        .new_price = contract::only_if(!cost.tickets.empty(), money(line.new_price)),
        .fee = money(line.fee),
        .difference_fee = money(line.difference_fee)};
  };
  auto const promise = quoted_cost{.to_pay = cost.to_pay,
                                   .to_return = cost.to_return,
                                   .fee = cost.fee,
                                   .valid_until = cost.asked_at + c.catalog.limits.quote_lifetime};
  return {.order_id = to_text(cost.order),
          .quote = token_of(c.accounts.signature(), subject, promise),
          .valid_until = {promise.valid_until, seconds{0}},
          .fee = money(cost.fee),
          .to_pay = money(cost.to_pay),
          .to_return = money(cost.to_return),
          .tickets = contract::list_of(cost.lines, line_json)};
}

void add_after_sale_endpoints(endpoint_table& table) {
  table.add<op::cancelOrder>(cancel_own_order);
  table.add<op::quoteRefund>(quote_after_sale<read_refund>);
  table.add<op::quoteChange>(quote_after_sale<read_change>);
  table.add<op::refundTickets>(refund_own_tickets);
  table.add<op::changeTickets>(change_own_tickets);
}

}  // namespace chepiao::api::v1
