// Staff issue, take, hand over and void vouchers.

#include "server/v1/vouchers.h"
#include "back_office/counter/refusals.h"
#include "back_office/records/fee_vouchers.h"
#include "sales/command/counter_refusals.h"
#include "server/endpoint/credit_access.h"

#include <optional>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "back_office/order_notes/staff_commands.h"
#include "back_office/records/voucher_handovers.h"
#include "back_office/records/voucher_requests.h"
#include "contract/counter.h"
#include "identity/accounts/account_desk.h"
#include "platform/base/await_result.h"
#include "platform/base/bytes.h"
#include "retail/payment/payment_counter.h"
#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "sales/read_model/funding.h"
#include "server/common/caller.h"
#include "server/console/approvals/within_limit.h"
#include "server/console/counter/reseller_cash.h"
#include "server/console/counter/staff_order.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_json.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"

namespace chepiao::api::console {
namespace {

result<contract::Voucher> present_voucher(request_context const& c, voucher_id id) {
  return v1::voucher_json(c, id, TRY(v1::voucher_states(c, {id})).at(0));
}

// Returns the booking.
result<order_id> claim_fees(request_context const& c,
                            std::string const& name,
                            issue_voucher const& command) {
  auto const id = TRY(booking_order_named(c, name, std::nullopt));
  auto const booking = TRY(load_booking(c, id, std::nullopt));
  if (booking.owner() == c.caller) return refuse(refusal_code::own_order);
  if (is_paid_by_agency(c, booking.id())) return refuse(refusal_code::credit_not_available);
  if (!claim_fee_voucher(c.records, booking.id(), command.voucher, command.amount,
                         unreturnable_fees(c, booking))) {
    return refuse(refusal_code::voucher_exceeds_fees, "amount");
  }
  return booking.id();
}

// After any other failure the command may be in the journal.
bool is_definite_refusal(refusal_id code) {
  return code == refusal_code::overloaded || code == refusal_code::storage_full ||
         code == refusal_code::invalid_field;
}

// The id follows from the request, so a retry finds the voucher that it has issued.
result<contract::Voucher> issue_goodwill(request_context const& c,
                                         contract::NewVoucher const& body) {
  auto request = byte_writer{};
  request.put_text("goodwill");
  request.put(c.caller);
  request.put_text(TRY(idempotency_key(c.request)));
  auto const key = c.accounts.signature().of(request.bytes());
  auto const amount = count(body.amount.as<minor_units>());
  request.put(amount);
  if (body.fees_of) request.put_text(*body.fees_of);
  auto const digest = c.accounts.signature().of(request.bytes());
  if (!claim_voucher_request(c.records, byte_reader{key}.get<std::uint64_t>(),
                             body.fees_of ? byte_reader{digest}.get<std::int64_t>() : amount,
                             c.time.now())) {
    return refuse(refusal_code::idempotency_key_reused);
  }
  auto const command =
      issue_voucher{.voucher = voucher_from(byte_reader{digest}.get<std::uint64_t>(), false),
                    .amount = body.amount.as<minor_units>(),
                    .staff = c.caller};
  auto booking = std::optional<order_id>{};
  if (body.fees_of) {
    booking = TRY(claim_fees(c, *body.fees_of, command));
  }
  auto const issued =
      await_result<void>([&](auto done) { c.sales.submit_operation(command, std::move(done)); });
  if (booking && !issued && is_definite_refusal(issued.error().code)) {
    release_fee_voucher(c.records, *booking, command.voucher);
  }
  TRY(issued);
  return present_voucher(c, command.voucher);
}

result<contract::Voucher> issue_within_limit(request_context const& c,
                                             contract::NewVoucher const& body) {
  TRY(idempotency_key(c.request));
  return within_limit(c,
                      {.kind = limit_kind::goodwill,
                       .amount = body.amount.as<minor_units>(),
                       .repeatable_for = kVoucherRepeatableFor},
                      [&] { return issue_goodwill(c, body); });
}

api_result<order_response> redeem_any_voucher(request_context const& c,
                                              v1::promo_guesses& guesses,
                                              result<contract::VoucherCode> const& input) {
  auto const order = TRY(others_order_in(c)).order;
  auto const body = TRY(input);
  auto const command = redeem_voucher{.order = order.order,
                                      .account = order.account,
                                      .voucher = TRY(v1::typed_voucher(c, guesses, body)),
                                      .payment = {c.random.next_u64(), c.random.next_u64()},
                                      .staff = c.caller};
  TRY(v1::check_not_own_voucher(c, command.voucher, order.account));
  // The digest reaches the journal, so it has the id and not the code.
  auto const decided =
      TRY(submit_for_owner(c, command, std::to_string(std::to_underlying(command.voucher))));
  c.payments.recheck(order.order);
  TRY(note_sale_by_voucher(c, decided.order));
  return order_response{masked_order_json(c, decided.order), decision_headers(c, decided)};
}

// The voucher that has got a refund in place of a void one. Its code reaches no buyer without an
// email address, and no employee has made the refund of a cancelled departure.
result<contract::Voucher> hand_over_replacement(request_context const& c, order_id order) {
  TRY(order_history(c).catch_up());
  auto const booking = c.orders.find_booking(order).value_or(stored_booking{});
  auto why = refusal_id{refusal_code::unknown_voucher};
  for (auto const& each : booking.orders) {
    for (auto const& [at, share] : each.funding.refunds) {
      auto const id = share.source.voucher;
      if (!is_replacement_voucher(booking, id)) continue;
      auto const buyer = c.accounts.accounts().profile_of(each.account);
      if ((!buyer || buyer->address().empty()) &&
          TRY(channel_of_order(c, order)) == sales_channel::counter &&
          claim_handover(c.records, id, c.caller, c.time.now())) {
        record_staff_command(c.records, each.order, 0, c.caller);  // so they cannot spend it
        return present_voucher(c, id);
      }
      why = refusal_code::not_allowed;
    }
  }
  return refuse(why);
}

result<contract::Voucher> get_any_order_voucher(request_context const& c) {
  auto const named = TRY(order_id_in_path(c));
  auto const order = TRY(load_staff_order(c, named)).order;
  auto const id = order.vouchers.voucher;
  if (id == voucher_id{}) return hand_over_replacement(c, order.order);
  if (!may_see_voucher(c, order.order)) return refuse(refusal_code::not_allowed);
  return present_voucher(c, id);
}

api_result<contract::Voucher> void_any_voucher(request_context const& c,
                                               v1::promo_guesses& guesses,
                                               contract::VoucherCode const& body) {
  auto const id = TRY(v1::typed_voucher(c, guesses, body));
  auto const balance = TRY(v1::voucher_states(c, {id})).at(0).balance;
  auto const command = void_voucher{.voucher = id, .staff = c.caller};
  TRY(await_result<void>([&](auto done) { c.sales.submit_operation(command, std::move(done)); }));
  return v1::voucher_json(c, id, {.balance = balance});
}

// For the audit log, which must not have the code.
std::string voided_balance(http::response const& response) {
  auto const body = boost::json::parse(response.content());
  return boost::json::serialize(boost::json::object{{"balance", body.at("balance")}});
}

}  // namespace

void add_voucher_endpoints(endpoint_table& table, v1::promo_guesses& guesses) {
  table.add<op::issueVoucher>(issue_within_limit);
  table.add<op::redeemAnyVoucher>(
      [&guesses](request_context const& c, result<contract::VoucherCode> const& input) {
        return redeem_any_voucher(c, guesses, input);
      },
      kCounterOrderAudit);
  table.add<op::getAnyOrderVoucher>(get_any_order_voucher);
  table.add<op::voidVoucher>(
      [&guesses](request_context const& c, contract::VoucherCode const& body) {
        return void_any_voucher(c, guesses, body);
      },
      {.summary = voided_balance});
}

}  // namespace chepiao::api::console
