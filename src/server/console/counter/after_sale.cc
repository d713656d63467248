#include "server/console/counter/after_sale.h"

#include <algorithm>
#include <map>
#include <shared_mutex>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "back_office/counter/counter_services.h"
#include "back_office/counter/refusals.h"
#include "back_office/records/fee_vouchers.h"
#include "contract/bookings.h"
#include "contract/counter.h"
#include "platform/base/await_result.h"
#include "platform/base/bytes.h"
#include "sales/command/counter_refusals.h"
#include "server/common/caller.h"
#include "server/common/waiver_names.h"
#include "server/console/counter/counter_sale.h"
#include "server/console/counter/reseller_cash.h"
#include "server/console/counter/shift_view.h"
#include "server/console/counter/staff_order.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_json.h"
#include "server/console/orders/staff_refunds.h"
#include "server/console/staff_access.h"
#include "server/contract/money.h"
#include "server/endpoint/credit_access.h"
#include "server/v1/after_sale.h"
#include "server/v1/alternatives.h"
#include "server/v1/passenger_changes.h"

// Refunds and changes by staff, under the same rules and fees as the buyer's own, voids, goodwill,
// and the money that they pay out.

namespace chepiao::api::console {
namespace {

using counter_response = with_headers<contract::CounterResult>;

// The body is read as the caller's own, so a quote is valid only for whoever asked for it.
template <auto Read>
auto of_any_order(request_context const& c) -> decltype(Read(c)) {
  auto const target = TRY(others_order_in(c));
  auto request = TRY(Read(c));
  request.command.account = target.order.account;
  return request;
}

result<found_booking> others_booking_in(request_context const& c) {
  auto booking = TRY(booking_in_path(c, std::nullopt));
  if (booking.owner() == c.caller) return refuse(refusal_code::own_order);
  return booking;
}

template <auto Read>
auto of_any_booking(request_context const& c) -> decltype(Read(c, found_booking{})) {
  auto const booking = TRY(others_booking_in(c));
  return Read(c, booking);
}

async_result<contract::JourneyAlternatives> list_any_alternatives(
    request_context const& c, contract::AlternativesQuery const& query) {
  auto booking = TRY(others_booking_in(c));
  return v1::quoted_alternatives(c, counter_orders(c), std::move(booking), query);
}

// The order exists, so it has left an engine that does not know it.
template <typename Value>
result<Value> unless_too_late(request_context const& c,
                              auto const& request,
                              result<Value> decided) {
  if (decided || decided.error().code != refusal_code::unknown_order) return decided;
  auto const order = TRY(find_stored_order(c, request.command.order, std::nullopt));
  return refuse(v1::too_late(request.command, order.status));
}

result<reply> decide_for_owner(request_context const& c, auto const& request) {
  return unless_too_late(c, request, submit_for_owner(c, request.command, request.meaning));
}

template <auto Read>
result<contract::Quote> quote_for_owner(request_context const& c) {
  auto const request = TRY(Read(c));
  if constexpr (requires { request.command.as_credit; }) {
    TRY(check_credit_reaches_buyer(c, request.command));
  }
  auto const ask = [&](auto done) { counter_orders(c).quote(request.command, std::move(done)); };
  auto const cost = TRY(unless_too_late(c, request, await_result<quote_view>(ask)));
  auto out = v1::quote_json(c, cost, request.subject);
  if (out.refunded_to) out.refunded_to = staff_route_json(c, cost);
  return out;
}

// `step` tells apart the requests of a key that is used again after the engine has forgotten it.
result<std::uint64_t> payout_identity(request_context const& c, std::uint64_t step) {
  auto const key = TRY(idempotency_key(c.request));
  auto const digest = sales::content_digest(
      {fmt::format("{} {} {} {}", std::to_underlying(c.caller), step, c.request.path, key)});
  return byte_reader{digest}.get<std::uint64_t>();
}

// By the tender's code, which is empty for cash.
using tender_sums = std::map<std::string, minor_units>;

result<tender_sums> due_at_counter(request_context const& c,
                                   order_view const& order,
                                   std::span<order_id const> orders) {
  auto sums = tender_sums{};
  if (is_reseller_calling(c)) {
    if (auto const cash = reseller_cash_of(c, order)) sums[""] = cash->owed;
    return sums;
  }
  for (auto const& each : TRY(c.counter.payouts.due(orders, tender_scope::all))) {
    sums[each.reference] += each.amount;
  }
  return sums;
}

std::vector<contract::TenderAmount> other_tenders_json(request_context const& c,
                                                       tender_sums const& sums,
                                                       currency money) {
  auto out = std::vector<contract::TenderAmount>{};
  for (auto const& each : sums) {
    if (each.first.empty()) continue;
    auto const tender =
        c.sums.read([&](sql::connection& db) { return tender_taken_as(db, each.first); });
    out.push_back({tender_json(tender), contract::money(each.second, money)});
  }
  return out;
}

// An automatic shift has no counted float to pay from. Refusal: shift_required.
result<std::vector<cash_movement>> pay_from_drawer(request_context const& c,
                                                   order_view const& order,
                                                   cash_payout_request request) {
  if (is_reseller_calling(c)) return hand_over_refunds(c, order, request.identity);
  auto const shift_stays = std::shared_lock{c.counter.drawers};
  auto const shift = c.counter.shifts.open_shift_of(request.clerk);
  request.has_drawer = shift && !shift->is_automatic;
  return c.counter.payouts.pay_out(request);
}

result<contract::CounterResult> counter_result_json(request_context const& c,
                                                    order_view const& order,
                                                    std::span<order_id const> orders,
                                                    std::span<cash_movement const> payouts) {
  auto paid_out = tender_sums{};
  for (auto const& each : payouts) {
    paid_out[each.tender.code] += minor_units{} - each.amount;
  }
  auto due = TRY(due_at_counter(c, order, orders));
  return contract::CounterResult{.order = masked_order_json(c, order),
                                 .cash_paid_out = contract::money(paid_out[""], order.money),
                                 .cash_due = contract::money(due[""], order.money),
                                 .tenders_paid_out = other_tenders_json(c, paid_out, order.money),
                                 .tenders_due = other_tenders_json(c, due, order.money)};
}

// The second half of a refund or change. If it fails, the repeated request replays the first half
// and goes on from here.
result<counter_response> finish_after_sale(request_context const& c,
                                           reply const& decided,
                                           contract::PayOutQuery const& query) {
  auto const orders = TRY(cash_orders_of(c, decided.order));
  auto paid_out = std::vector<cash_movement>{};
  if (query.pay_out && caller_may(c, "payOutCash") &&
      decided.order.status != order_status::reserved) {
    auto const& [first, second, third, fourth] = decided.order.refunded.words;
    auto const id = TRY(payout_identity(c, first + second + third + fourth));
    auto const paid = pay_from_drawer(c, decided.order,
                                      {.orders = orders,
                                       .clerk = c.caller,
                                       .identity = id,
                                       .may_be_repeat = decided.replayed,
                                       .scope = tender_scope_named(query.tenders)});
    if (paid || paid.error().code != refusal_code::shift_required) {  // otherwise it stays due
      paid_out = TRY(paid);
    }
  }
  auto body = TRY(counter_result_json(c, decided.order, orders, paid_out));
  return counter_response{std::move(body), decision_headers(c, decided)};
}

template <auto Read>
result<counter_response> refund_for_owner(request_context const& c,
                                          result<contract::PayOutQuery> const& query) {
  auto request = TRY(Read(c));
  auto const payout = TRY(query);
  TRY(check_credit_reaches_buyer(c, request.command));
  auto const decided = TRY(decide_for_owner(c, request));
  return finish_after_sale(c, decided, payout);
}

template <auto Read>
result<counter_response> change_for_owner(request_context const& c,
                                          result<contract::PayOutQuery> const& query) {
  auto request = TRY(Read(c));
  auto const payout = TRY(query);
  auto& command = request.command;
  auto const admitted = v1::admission_for(c, command);
  if (admitted) {
    command.admitted = *admitted;
  } else {
    command.quoted = kRepeatOnly;
  }
  command.new_order = c.random.next_order_id(c.time.now());
  auto const decided = TRY(unless_turned_away(decide_for_owner(c, request), admitted));
  return finish_after_sale(c, decided, payout);
}

result<counter_response> change_extras_for_owner(request_context const& c,
                                                 result<contract::PayOutQuery> const& query) {
  auto request = TRY(of_any_order<v1::read_extras_change>(c));
  auto const payout = TRY(query);
  request.command.new_order = c.random.next_order_id(c.time.now());
  auto const decided = TRY(decide_for_owner(c, request));
  return finish_after_sale(c, decided, payout);
}

result<counter_response> add_infant_for_owner(request_context const& c,
                                              result<contract::NewInfant> const& input) {
  auto const target = TRY(others_order_in(c));
  auto const body = TRY(input);
  auto const request = TRY(v1::infant_request(c, target.order, body));
  auto const decided = TRY(decide_for_owner(c, request));
  return finish_after_sale(c, decided, {.pay_out = false});
}

result<contract::CounterResult> pay_out_cash(request_context const& c,
                                             result<contract::PayOutCashQuery> const& query,
                                             result<contract::Empty> const& input) {
  auto const target = TRY(others_order_in(c));
  TRY(input);
  auto const scope = tender_scope_named(TRY(query).tenders);
  return pay_out_due(c, target.order, scope);
}

result<counter_response> void_own_sale(request_context const& c,
                                       result<contract::Empty> const& input) {
  auto const target = TRY(others_order_in(c));
  TRY(input);
  auto const decided = TRY(void_counter_sale(c, target.order));
  if (!c.sums.catch_up()) return refuse(refusal_code::cash_not_up_to_date);
  auto payouts = order_cash_movements(c, {&decided.order, 1});
  std::erase_if(payouts, [](cash_movement const& each) { return each.kind != cash_kind::voided; });
  auto body = TRY(counter_result_json(c, decided.order, {}, payouts));
  return counter_response{std::move(body), decision_headers(c, decided)};
}

result<counter_response> return_kept_fee(request_context const& c,
                                         result<contract::FeeReturn> const& input) {
  auto const target = TRY(others_order_in(c));
  auto const body = TRY(input);
  auto const reason = TRY(waiver_reason_named(body.reason));
  TRY(idempotency_key(c.request));
  auto const in_engine = target.order.returnable_fees;
  auto const returnable =
      in_engine > minor_units{} ? in_engine : returnable_past_fees(c, target.order.order);
  auto const asked = body.amount ? body.amount->as<minor_units>() : returnable;
  // Nobody is asked to approve what cannot be given. An amount of 0 passes only as a repeat.
  auto const request = return_fee{.order = target.order.order,
                                  .amount = asked <= returnable ? asked : minor_units{},
                                  .waived = {c.caller, reason}};
  auto const decided =
      TRY(return_fee_as_staff(c, request, target.order.account, contract::to_json(body)));
  auto const orders = TRY(cash_orders_of(c, decided.order));
  auto out = TRY(counter_result_json(c, decided.order, orders, {}));
  return counter_response{std::move(out), decision_headers(c, decided)};
}

bool may_offer_void(request_context const& c, order_view const& order) {
  return order.status == order_status::ticketed && (order.refunded | order.checked_in).empty() &&
         !order.replaces && !order.waits_for && caller_may(c, "voidSale");
}

std::optional<contract::BookingReseller> reseller_json(request_context const& c,
                                                       order_view const& order) {
  auto const cash = reseller_cash_of(c, order);
  if (!cash) return std::nullopt;
  auto out = contract::BookingReseller();
  out.name = cash->name;
  for (auto const each : cash->orders) out.order_ids.emplace_back(to_text(each));
  out.owed = contract::money(cash->owed, order.money);
  for (auto const& each : cash->movements) {
    if (each.kind != cash_kind::payout) continue;
    out.hand_overs.push_back({.at = c.local(each.at),
                              .amount = contract::money(minor_units{} - each.amount, each.money)});
  }
  return out;
}

result<contract::OrderCash> get_order_cash(request_context const& c,
                                           contract::GetOrderCashQuery const& query) {
  auto const shown = TRY(orders_in_scope(c, query.scope));
  auto const& order = shown.front();
  auto const orders = TRY(cash_orders_of(c, order));
  auto due = TRY(due_at_counter(c, order, orders));
  auto out = contract::OrderCash();
  out.up_to_date = c.sums.catch_up();
  auto cash = cash_totals{};
  for (auto const& each : order_cash_movements(c, shown)) {
    if (each.tender.is_cash()) cash.add(each);
    if (each.tender.is_cash() || tender_scope_named(query.tenders) == tender_scope::all) {
      out.movements.push_back(cash_movement_json(c, each, true));
    }
  }
  out.reseller = reseller_json(c, order);
  out.taken = contract::money(cash.taken, order.money);
  out.paid_out = contract::money(cash.paid_out, order.money);
  out.due = contract::money(due[""], order.money);
  out.tenders_due = other_tenders_json(c, due, order.money);
  auto const booking = TRY(load_booking(c, order.order, std::nullopt));
  auto const past_fees = unreturnable_fees(c, booking) - fee_vouchers_of(c.records, booking.id());
  if (past_fees > minor_units{} && !is_paid_by_agency(c, booking.id())) {
    out.fees_for_voucher = contract::money(past_fees, order.money);
  }
  for (auto const& each : shown) {
    auto const fees = each.returnable_fees > minor_units{} || past_fees <= minor_units{}
                          ? each.returnable_fees
                          : returnable_past_fees(c, each.order);
    if (fees > minor_units{}) {
      out.returnable_fees.push_back({to_text(each.order), contract::money(fees, each.money)});
    }
  }
  if (out.up_to_date && may_offer_void(c, order)) {
    if (auto const until = void_deadline(c, order)) out.voidable_until = c.local(*until);
  }
  return out;
}

}  // namespace

result<contract::CounterResult> pay_out_due(request_context const& c,
                                            order_view const& order,
                                            tender_scope scope) {
  auto const id = TRY(payout_identity(c, 0));
  auto const orders = TRY(cash_orders_of(c, order));
  auto const paid = TRY(pay_from_drawer(
      c, order, {.orders = orders, .clerk = c.caller, .identity = id, .scope = scope}));
  return counter_result_json(c, order, orders, paid);
}

void add_counter_after_sale_endpoints(endpoint_table& table) {
  constexpr auto kOrderRefund = of_any_order<v1::read_refund>;
  constexpr auto kOrderChange = of_any_order<v1::read_change>;
  constexpr auto kBookingRefund = of_any_booking<v1::read_booking_refund>;
  constexpr auto kBookingChange = of_any_booking<v1::read_booking_change>;
  constexpr auto kBookingAudit = audit_hooks{booking_snapshot, counter_audit_summary};
  table.add<op::quoteAnyRefund>(quote_for_owner<kOrderRefund>);
  table.add<op::refundAnyOrder>(refund_for_owner<kOrderRefund>, kCounterOrderAudit);
  table.add<op::quoteAnyChange>(quote_for_owner<kOrderChange>);
  table.add<op::changeAnyOrder>(change_for_owner<kOrderChange>, kCounterOrderAudit);
  table.add<op::quoteAnyExtras>(quote_for_owner<of_any_order<v1::read_extras_change>>);
  table.add<op::changeAnyExtras>(change_extras_for_owner, kCounterOrderAudit);
  table.add<op::addAnyInfant>(add_infant_for_owner, kCounterOrderAudit);
  table.add<op::listAnyAlternatives>(list_any_alternatives);
  table.add<op::quoteAnyBookingRefund>(quote_for_owner<kBookingRefund>);
  table.add<op::refundAnyBooking>(refund_for_owner<kBookingRefund>, kBookingAudit);
  table.add<op::quoteAnyBookingChange>(quote_for_owner<kBookingChange>);
  table.add<op::changeAnyBooking>(change_for_owner<kBookingChange>, kBookingAudit);
  table.add<op::payOutCash>(pay_out_cash, kCounterOrderAudit);
  table.add<op::voidSale>(void_own_sale, kCounterOrderAudit);
  table.add<op::returnFee>(return_kept_fee, kCounterOrderAudit);
  table.add<op::getOrderCash>(get_order_cash);
}

}  // namespace chepiao::api::console
