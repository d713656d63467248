#pragma once

#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "agency/directory/sale_rows.h"
#include "agency/dispatch/ids.h"
#include "platform/base/result.h"
#include "sales/command/reply.h"

namespace chepiao::api {
struct agency_cloud;
}

// Sales on account: orders that an agency user pays from their funds or credit, less a commission
// (ADR 16). The charge is stored, then posted to the agency ledger, and only then is the order
// paid. A charge whose order was not paid is given back, also after a crash.
//
// A booking's commission is always its rate times what the user has paid for it and not got back.
// Any thread that may block. Functions throw when a database cannot be read.

namespace chepiao::agency {

std::optional<offices::sales_terms> sales_terms_of(api::agency_cloud&, account_id user);

// Before the customer's first order is placed.
result<void> claim_customer(api::agency_cloud&, account_id user, account_id customer);
std::optional<account_id> seller_of_customer(api::agency_cloud&, account_id customer);
bool is_customer_of(api::agency_cloud&, account_id user, account_id customer);

// The balance and the unused credit.
fine_units available_funds(api::agency_cloud&, account_id user);

struct account_sale_error {
  account_sale_error(refusal refused) : why{std::move(refused)} {}  // NOLINT(*-explicit-*): TRY
  account_sale_error(refusal refused, fine_units cost) : why{std::move(refused)}, needed{cost} {}

  refusal why;
  std::optional<fine_units> needed;  // with insufficient_balance: the amount less its commission
};

// Charges what is due of an unpaid order, and calls `pay` to submit the payment with this id. It
// must pay exactly `order.due`, or nothing. Refusals: insufficient_balance, currency_mismatch, and
// those of `pay`.
std::expected<chepiao::reply, account_sale_error> sell_on_account(
    api::agency_cloud&,
    offices::sales_terms const&,
    order_view const& order,
    std::function<result<chepiao::reply>(payment_id)> const& pay);

// Lists an order that vouchers have paid wholly among the user's sales, once. It earns nothing.
result<void> note_sale_without_charge(api::agency_cloud&,
                                      offices::sales_terms const&,
                                      order_view const&);

// When the order was paid on account.
std::optional<instant> charged_at(api::agency_cloud&, order_view const&);

// Credits a refund to the user who sold the booking, once for this name, and takes back its
// commission.
result<void> refund_on_account(api::agency_cloud&, payout_view const&, std::string const& name);

// Ends the charges, and billing accounts' payments, that a crash or a failure has left open, and
// posts a restore's corrections. One that cannot be ended is logged.
void finish_open_charges(api::agency_cloud&);

}  // namespace chepiao::agency
