#include <algorithm>
#include <shared_mutex>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "back_office/counter/counter_services.h"
#include "back_office/counter/refusals.h"
#include "contract/counter.h"
#include "platform/base/await_result.h"
#include "platform/base/bytes.h"
#include "server/common/caller.h"
#include "server/console/counter/shift_view.h"
#include "server/console/counter/staff_order.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_json.h"
#include "server/console/staff_access.h"
#include "server/contract/money.h"
#include "server/v1/after_sale.h"

// Refunds and changes by staff, under the same rules and fees as the buyer's own, and the cash that
// they pay out.

namespace chepiao::api::console {
namespace {

using counter_response = with_headers<contract::CounterResult>;

// The body is read as the caller's own, so a quote is valid only for whoever asked for it.
template <typename Request>
result<Request> for_owner(result<Request> parsed, staff_order const& target) {
  auto request = TRY(std::move(parsed));
  if (target.is_past) return refuse(v1::too_late(request.command, target.order.status));
  request.command.account = target.order.account;
  return request;
}

template <auto Read>
result<contract::Quote> quote_for_owner(request_context const& c) {
  auto const target = TRY(others_order_in(c));
  auto const request = TRY(for_owner(Read(c), target));
  auto const cost = TRY(await_result<quote_view>(
      [&](auto done) { c.sales.quote(request.command, std::move(done)); }));
  return v1::quote_json(c, cost, request.subject);
}

// `step` tells apart the requests of a key that is used again after the engine has forgotten it.
result<std::uint64_t> payout_identity(request_context const& c, std::uint64_t step) {
  auto const key = TRY(idempotency_key(c.request));
  auto const digest = sales::content_digest(
      {fmt::format("{} {} {} {}", std::to_underlying(c.caller), step, c.request.path, key)});
  return byte_reader{digest}.get<std::uint64_t>();
}

result<minor_units> cash_due(request_context const& c, std::span<order_id const> lineage) {
  auto sum = minor_units{};
  for (auto const& each : TRY(c.counter.payouts.due(lineage))) {
    sum += each.amount;
  }
  return sum;
}

// An automatic shift has no counted float to pay from. Refusal: shift_required.
result<minor_units> pay_from_drawer(request_context const& c, cash_payout_request request) {
  auto const shift_stays = std::shared_lock{c.counter.drawers};
  auto const shift = c.counter.shifts.open_shift_of(request.clerk);
  request.has_drawer = shift && !shift->is_automatic;
  return c.counter.payouts.pay_out(request);
}

result<contract::CounterResult> counter_result_json(request_context const& c,
                                                    order_view const& order,
                                                    std::span<order_id const> lineage,
                                                    minor_units paid_out) {
  auto const due = TRY(cash_due(c, lineage));
  return contract::CounterResult{.order = masked_order_json(c, order),
                                 .cash_paid_out = contract::money(paid_out, order.money),
                                 .cash_due = contract::money(due, order.money)};
}

// The second half of a refund or change. If it fails, the repeated request replays the first half
// and goes on from here.
result<counter_response> finish_after_sale(request_context const& c,
                                           reply const& decided,
                                           bool pays_out) {
  auto const lineage = TRY(order_lineage(c, decided.order));
  auto paid_out = minor_units{};
  if (pays_out && caller_may(c, "payOutCash") && decided.order.status != order_status::reserved) {
    auto const id = TRY(payout_identity(c, decided.order.refunded));
    auto const paid = pay_from_drawer(
        c,
        {.orders = lineage, .clerk = c.caller, .identity = id, .may_be_repeat = decided.replayed});
    if (paid || paid.error().code != refusal_code::shift_required) {  // otherwise it stays due
      paid_out = TRY(paid);
    }
  }
  auto body = TRY(counter_result_json(c, decided.order, lineage, paid_out));
  return counter_response{std::move(body), decision_headers(c, decided)};
}

result<counter_response> refund_any_order(request_context const& c,
                                          result<contract::PayOutQuery> const& query) {
  auto const target = TRY(others_order_in(c));
  auto const pays_out = TRY(query).pay_out;
  auto request = TRY(for_owner(v1::read_refund(c), target));
  auto const decided = TRY(submit_for_owner(c, std::move(request.command), request.meaning));
  return finish_after_sale(c, decided, pays_out);
}

result<counter_response> change_any_order(request_context const& c,
                                          result<contract::PayOutQuery> const& query) {
  auto const target = TRY(others_order_in(c));
  auto const pays_out = TRY(query).pay_out;
  auto request = TRY(for_owner(v1::read_change(c), target));
  auto& command = request.command;
  auto const admitted = waiting_room_check(c).check(c.caller, c.request, {command.leg.departure});
  if (admitted) {
    command.admitted = *admitted;
  } else {
    command.quoted = kRepeatOnly;
  }
  command.new_order = c.random.next_order_id(c.time.now());
  auto const decided =
      TRY(unless_turned_away(submit_for_owner(c, std::move(command), request.meaning), admitted));
  return finish_after_sale(c, decided, pays_out);
}

result<contract::CounterResult> pay_out_cash(request_context const& c,
                                             result<contract::Empty> const& input) {
  auto const target = TRY(others_order_in(c));
  TRY(input);
  auto const id = TRY(payout_identity(c, 0));
  auto const lineage = TRY(order_lineage(c, target.order));
  auto const paid = TRY(pay_from_drawer(c, {.orders = lineage, .clerk = c.caller, .identity = id}));
  return counter_result_json(c, target.order, lineage, paid);
}

result<contract::OrderCash> get_order_cash(request_context const& c) {
  auto const target = TRY(any_order_in(c));
  auto const& order = target.order;
  auto const lineage = TRY(order_lineage(c, order));
  auto const due = TRY(cash_due(c, lineage));
  auto const is_current = c.reporting.catch_up();
  auto const movements =
      c.reporting.read([&](sql::connection& db) { return cash_movements_of(db, order.order); });
  auto taken = minor_units{};
  auto net = minor_units{};
  for (auto const& each : movements) {
    taken += std::max(each.amount, minor_units{});
    net += each.amount;
  }
  auto const convert = [&](auto const& each) { return cash_movement_json(c, each, true); };
  return contract::OrderCash{.taken = contract::money(taken, order.money),
                             .paid_out = contract::money(taken - net, order.money),
                             .due = contract::money(due, order.money),
                             .movements = contract::list_of(movements, convert),
                             .up_to_date = is_current};
}

}  // namespace

void add_counter_after_sale_endpoints(endpoint_table& table) {
  table.add<op::quoteAnyRefund>(quote_for_owner<v1::read_refund>);
  table.add<op::refundAnyOrder>(refund_any_order, kCounterOrderAudit);
  table.add<op::quoteAnyChange>(quote_for_owner<v1::read_change>);
  table.add<op::changeAnyOrder>(change_any_order, kCounterOrderAudit);
  table.add<op::payOutCash>(pay_out_cash, kCounterOrderAudit);
  table.add<op::getOrderCash>(get_order_cash);
}

}  // namespace chepiao::api::console
