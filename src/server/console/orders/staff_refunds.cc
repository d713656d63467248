#include "server/console/orders/staff_refunds.h"

#include <algorithm>
#include <string>
#include <utility>

#include "back_office/counter/cash_movements.h"
#include "back_office/records/fee_vouchers.h"
#include "back_office/reporting/reporting_store.h"
#include "contract/staff_orders.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/identity.h"
#include "platform/base/await_result.h"
#include "sales/event/tender_names.h"
#include "sales/read_model/funding.h"
#include "sales/read_model/past_refunds.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/waiver_names.h"
#include "server/console/approvals/within_limit.h"
#include "server/console/audit_snapshots.h"
#include "server/console/counter/staff_order.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_json.h"
#include "server/contract/money.h"
#include "server/endpoint/credit_access.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/after_sale.h"
#include "server/v1/booking_json.h"

namespace chepiao::api::console {
namespace {

past_refunds past_refunds_in(request_context const& c) {
  return {{c.sales, c.projection, c.orders}};
}

bool is_erased(request_context const& c, account_id buyer) {
  return !c.accounts.customers().find(buyer);
}

refund_past_order as_past(refund_tickets const& command) {
  return {.past = {},
          .waived = command.waived.value(),
          .tickets = command.tickets,
          .as_credit = command.as_credit};
}
refund_past_order as_past(return_fee const& command) {
  return {.past = {},
          .waived = {command.waived.staff, command.waived.reason, command.amount},
          .of_fees = true};
}

result<past_refund_request> past_request(request_context const& c, auto const& command) {
  auto const order = TRY(find_stored_order(c, command.order, std::nullopt));
  auto const channel = TRY(channel_of_order(c, command.order));
  return past_refund_request{.order = command.order,
                             .refund = as_past(command),
                             .channel = channel,
                             .fees_given_as_vouchers = fee_vouchers_of(c.records, order.booking()),
                             .is_buyer_erased = is_erased(c, order.account)};
}

bool has_left_engine(auto const& decided) {
  return !decided && decided.error().code == refusal_code::unknown_order;
}

result<reply> refund_wherever(request_context const& c,
                              auto const& command,
                              std::string_view meaning,
                              bool only_as_repeat = false) {
  auto decided = submit_as_staff(c, command, meaning);
  if (!has_left_engine(decided)) return decided;
  auto const hashes = TRY(hashes_of_request(c, meaning));
  auto request = TRY(past_request(c, command));
  request.request = hashes.request;
  request.digest = hashes.digest;
  request.only_as_repeat = only_as_repeat;
  auto const is_repeat = TRY(past_refunds_in(c).refund(request));
  return reply{.order = TRY(find_stored_order(c, command.order, std::nullopt)),
               .replayed = is_repeat,
               .seq = c.sales.figures().durable_seq};
}

result<refund_tickets> read_waiver(request_context const& c,
                                   result<contract::Waiver> const& input) {
  auto const id = TRY(order_id_in_path(c));
  auto const body = TRY(input);
  auto waiver = fee_waiver{.staff = c.caller, .reason = TRY(waiver_reason_named(body.reason))};
  if (body.amount) waiver.amount = body.amount->as<minor_units>();
  auto tickets = TRY(v1::ticket_positions(body.ticket_ids, id));
  return refund_tickets{.order = id,
                        .account = TRY(others_order_in(c)).order.account,
                        .tickets = std::move(tickets),
                        .waived = waiver,
                        .as_credit = body.as_credit.value_or(false)};
}

// What the rides are worth that go back to a pass.
result<minor_units> pass_fares_in(request_context const& c, quote_view const& cost) {
  auto out = minor_units{};
  auto const order = TRY(find_stored_order(c, cost.order, std::nullopt));
  for (auto const& line : cost.lines) {
    for (auto const index : ticket_indices(line.tickets)) {
      if (auto const& use = order.tickets.at(index).offer->pass) out += use->fare;
    }
  }
  return out;
}

result<quote_view> quote_as_staff(request_context const& c, refund_tickets const& command) {
  TRY(check_credit_reaches_buyer(c, command));
  // Only the buyer gets to see the credit of an online booking.
  if (command.as_credit && is_erased(c, command.account) &&
      channel_of_order(c, command.order) != sales_channel::counter) {
    return refuse(refusal_code::credit_not_available, "as_credit");
  }
  auto cost = await_result<quote_view>([&](auto done) { c.sales.quote(command, std::move(done)); });
  if (!has_left_engine(cost)) return cost;
  return past_refunds_in(c).quote(TRY(past_request(c, command)));
}

result<reply> waive_within_limit(request_context const& c, refund_tickets command) {
  auto const meaning = TRY(body_meaning(c));
  auto const cost = quote_as_staff(c, command);
  if (cost) {
    auto const worth = cost->to_return + TRY(pass_fares_in(c, *cost));
    return within_limit(c, {limit_kind::waiver, worth, command.account},
                        [&] { return refund_wherever(c, command, meaning); });
  }
  if (is_temporary(cost.error().code)) return std::unexpected{cost.error()};
  // Without an amount to count, it may only be answered as a repeat.
  command.quoted = kRepeatOnly;
  auto repeated = refund_wherever(c, command, meaning, true);
  if (repeated || is_temporary(repeated.error().code) ||
      repeated.error().code == refusal_code::idempotency_key_reused) {
    return repeated;
  }
  return std::unexpected{cost.error()};
}

result<order_response> refund_without_fee(request_context const& c,
                                          result<contract::Waiver> const& input) {
  TRY(order_id_in_path(c));
  TRY(idempotency_key(c.request));
  auto const command = TRY(read_waiver(c, input));
  auto const decided = TRY(waive_within_limit(c, command));
  return order_response{masked_order_json(c, decided.order), decision_headers(c, decided)};
}

result<contract::WaiverQuote> quote_waiver(request_context const& c,
                                           result<contract::Waiver> const& input) {
  auto const command = TRY(read_waiver(c, input));
  auto const cost = TRY(quote_as_staff(c, command));
  return contract::WaiverQuote{
      .to_return = contract::money(cost.to_return, cost.money),
      .refunded_to = staff_route_json(c, cost),
      .pass_fares = contract::money(TRY(pass_fares_in(c, cost)), cost.money)};
}

}  // namespace

result<reply> return_fee_as_staff(request_context const& c,
                                  return_fee const& command,
                                  account_id buyer,
                                  std::string_view meaning) {
  return within_limit(c, {limit_kind::goodwill, command.amount.value(), buyer},
                      [&] { return refund_wherever(c, command, meaning); });
}

minor_units returnable_past_fees(request_context const& c, order_id order) {
  auto const request = past_request(c, return_fee{.order = order});
  if (!request) return {};
  return past_refunds_in(c).quote(*request).value_or(quote_view{}).to_return;
}

std::vector<contract::RefundShare> staff_route_json(request_context const& c,
                                                    quote_view const& cost) {
  auto shares = shares_by_source(cost.refunded_to);
  for (auto& each : shares) {
    if (auto& tender = each.source.tender;
        !tender.is_cash() && !is_account_tender(tender.code) && c.sums.catch_up()) {
      tender = c.sums.read([&](sql::connection& db) { return tender_taken_as(db, tender.code); });
    }
  }
  return v1::refund_shares_json(c, shares, cost.money, cost.unusable_vouchers);
}

void add_waiver_endpoints(endpoint_table& table) {
  table.add<op::waiveFee>(refund_without_fee, {order_snapshot});
  table.add<op::quoteWaiver>(quote_waiver);
}

}  // namespace chepiao::api::console
