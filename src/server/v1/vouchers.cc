#include "server/v1/vouchers.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "back_office/order_index/order_lookup.h"
#include "back_office/order_index/timeline.h"
#include "back_office/order_notes/staff_commands.h"
#include "back_office/reporting/reporting_store.h"
#include "back_office/voucher_register/register_entry.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/imported_records.h"
#include "platform/base/await_result.h"
#include "retail/payment/payment_counter.h"
#include "sales/command/product_refusals.h"
#include "sales/read_model/funding.h"
#include "server/common/caller.h"
#include "server/common/voucher_code.h"
#include "server/contract/money.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/credit_access.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/endpoints.h"
#include "server/v1/promo_guesses.h"

namespace chepiao::api::v1 {
namespace {

bool has_staff_role(request_context const& c, account_id account) {
  auto const roles = c.accounts.access().book();
  return std::ranges::count(roles->grants(), account, &grant::holder) > 0;
}

// Of another buyer's gift card or credit, which is only theirs.
bool may_have_seen_code(request_context const& c, register_entry const& entry, account_id staff) {
  auto const order = entry.order ? c.orders.find(*entry.order) : std::nullopt;
  return order && order->account != staff && has_staff_command(c.records, order->order, staff);
}

async_result<order_response> redeem_own_voucher(request_context const& c,
                                                promo_guesses& guesses,
                                                result<contract::VoucherCode> const& input) {
  auto const order = TRY(order_id_in_path(c));
  auto const key = TRY(idempotency_key(c.request));
  auto const body = TRY(input);
  auto const voucher = TRY(typed_voucher(c, guesses, body));
  auto const command = redeem_voucher{.order = order,
                                      .account = c.caller,
                                      .voucher = voucher,
                                      .payment = {c.random.next_u64(), c.random.next_u64()}};
  auto const submit = [&c, command, key = std::string{key}] {
    // The digest reaches the journal, so it has the id and not the code.
    auto const meaning = std::to_string(std::to_underlying(command.voucher));
    return submit_order_command(c, command, key, meaning).then([&c, command](reply decided) {
      c.payments.recheck(command.order);
      return decided_order(c, std::move(decided));
    });
  };
  if (!has_staff_role(c, c.caller)) return submit();
  auto const check = [&c, voucher] { return check_not_own_voucher(c, voucher, c.caller); };
  return c.run_on(pool_name::readers, check).then(submit);
}

// The timeline does not say which voucher it was.
bool staff_took_voucher(request_context const& c, order_id order) {
  constexpr auto kEntriesMax = std::size_t{10'000};
  auto const entries = c.reporting.read([&](sql::connection& db) {
    auto const indexed = find_indexed_order(db, order);
    return indexed ? timeline_of(db, indexed->number, kEntriesMax) : std::vector<timeline_entry>{};
  });
  return std::ranges::any_of(entries, [&](timeline_entry const& each) {
    return each.kind == timeline_kind::voucher_redeemed &&
           staff_of_command(c.records, order, each.seq).has_value();
  });
}

// The buyer may have thrown away a voucher that was spent. One that was presented at the counter
// may be somebody else's. The record of that can be lost, so the balance is a second guard.
async_result<contract::Voucher> refunded_voucher(request_context const& c, std::size_t index) {
  auto const id = TRY(order_id_in_path(c));
  auto const booking = TRY(load_booking(c, id, c.caller));
  auto const refunds = booking.refunds.value_or(booking_refunds{});
  if (index >= refunds.shares.size() || refunds.shares[index].source.voucher == voucher_id{}) {
    return refuse(refusal_code::unknown_voucher);
  }
  // Whoever has put in the address could refund the booking, and read the code.
  if (has_redirected_emails(c, booking.id())) return refuse(refusal_code::unknown_voucher);
  auto const& share = refunds.shares[index];
  if (auto const stored = c.orders.find_booking(id);
      stored && is_replacement_voucher(*stored, share.source.voucher)) {
    return find_voucher(c, share.source.voucher);
  }
  if (!c.reporting.catch_up()) return refuse(c.reporting.reason_for_lag());
  for (auto const& order : booking.orders) {
    if (staff_took_voucher(c, order.order)) return refuse(refusal_code::unknown_voucher);
  }
  auto const ask = [&](auto done) { c.sales.find_balance(share.source.voucher, std::move(done)); };
  return async_result<minor_units>::from(ask).then(
      [&c, share](minor_units balance) -> result<contract::Voucher> {
        if (balance == minor_units{} || balance > share.amount) {
          return refuse(refusal_code::unknown_voucher);
        }
        return voucher_json(c, share.source.voucher, {.balance = balance});
      });
}

async_result<contract::Voucher> get_order_voucher(request_context const& c,
                                                  contract::GetOrderVoucherQuery const& query) {
  if (query.refunded_to) {
    return refunded_voucher(c, query.refunded_to->as<std::size_t>());
  }
  return find_order(c, TRY(order_id_in_path(c)), c.caller)
      .then([&c](order_view const& order) -> async_result<contract::Voucher> {
        if (order.vouchers.voucher == voucher_id{}) return refuse(refusal_code::unknown_voucher);
        return find_voucher(c, order.vouchers.voucher);
      });
}

}  // namespace

api_result<voucher_id> typed_voucher(request_context const& c,
                                     promo_guesses& guesses,
                                     contract::VoucherCode const& body) {
  auto const guesser = promo_guesses::guesser_of(c.caller, c.request);
  TRY(guesses.check(guesser));
  if (auto const id = parse_voucher_code(c.accounts.signature(), body.code)) return *id;
  if (auto const id = c.accounts.imports().find_voucher(body.code)) return *id;
  auto const why = refusal{refusal_code::unknown_voucher, "code"};
  guesses.note(guesser, why);
  return std::unexpected{api_error{why}};
}

result<void> check_not_own_voucher(request_context const& c, voucher_id id, account_id owner) {
  if (!has_staff_role(c, owner)) return {};
  TRY(order_history(c).catch_up());
  if (!c.sums.catch_up()) return refuse(c.sums.reason_for_lag());
  auto const found =
      c.sums.read([&](sql::connection& db) { return find_in_register(db, {.voucher = id}, 1); });
  if (!found.empty() && (found[0].issued_by == owner || may_have_seen_code(c, found[0], owner))) {
    return refuse(refusal_code::own_voucher, "code");
  }
  return {};
}

contract::Voucher voucher_json(request_context const& c, voucher_id id, voucher_view const& state) {
  auto const blocked = state.is_void ? minor_units{} : state.balance - state.spendable();
  return {.code = voucher_code(c.accounts.signature(), id),
          .balance = contract::money(state.spendable(), c.schedule.money),
          .test = contract::only_if(is_test_voucher(id), true),
          .void_ = contract::only_if(state.is_void, true),
          .blocked = contract::only_if(blocked > minor_units{},
                                       contract::money(blocked, c.schedule.money))};
}

async_result<contract::Voucher> find_voucher(request_context const& c, voucher_id id) {
  auto const ask = [&](auto done) { c.sales.find_vouchers({id}, std::move(done)); };
  return async_result<std::vector<voucher_view>>::from(ask).then(
      [&c, id](std::vector<voucher_view> const& found) -> result<contract::Voucher> {
        return voucher_json(c, id, found.at(0));
      });
}

result<std::vector<voucher_view>> voucher_states(request_context const& c,
                                                 std::vector<voucher_id> ids) {
  return await_result<std::vector<voucher_view>>(
      [&](auto done) { c.sales.find_vouchers(std::move(ids), std::move(done)); });
}

void add_voucher_endpoints(endpoint_table& table, promo_guesses& guesses) {
  table.add<op::redeemVoucher>(
      [&guesses](request_context const& c, result<contract::VoucherCode> const& input) {
        return redeem_own_voucher(c, guesses, input);
      });
  table.add<op::getOrderVoucher>(get_order_voucher);
  auto const check = [&guesses](
                         request_context const& c,
                         contract::VoucherCode const& body) -> async_result<contract::Voucher> {
    return find_voucher(c, TRY(typed_voucher(c, guesses, body)));
  };
  table.add<op::checkVoucher>(check);
  table.add<op::checkVoucherBalance>(check);
}

}  // namespace chepiao::api::v1
