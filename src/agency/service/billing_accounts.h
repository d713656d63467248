#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "agency/directory/billing_rows.h"
#include "agency/service/account_sales.h"

// Billing accounts: schools and firms that pay later. Each has a balance in the agency ledger, and
// its sales and refunds are sales on account (account_sales.h) without a commission.
//
// The credit limit is checked here and not by the ledger, because finance must be able to lower it
// below the debt, or to reverse a payment, at any time.
//
// Any thread that may block. Functions throw when a database cannot be read.

namespace chepiao::agency {

std::optional<offices::billing_account> find_billing_account(api::agency_cloud&, account_id);
// By name.
std::vector<offices::billing_account> all_billing_accounts(api::agency_cloud&);

// Gives it an id, or returns the account that its `request` has created before. Refusals:
// billing_accounts_full, idempotency_key_reused.
result<offices::billing_account> create_billing_account(api::agency_cloud&,
                                                        offices::billing_account);
result<void> update_billing_account(api::agency_cloud&, offices::billing_account const&);

// As sell_on_account(), within the account's limit.
std::expected<chepiao::reply, account_sale_error> charge_billing_account(
    api::agency_cloud&,
    offices::billing_account const&,
    order_view const&,
    std::function<result<chepiao::reply>(payment_id)> const& pay);

// Once for its `request`. A negative amount pays back what the account has to its credit. Refusals:
// idempotency_key_reused, invalid_field (amount).
result<void> record_billing_payment(api::agency_cloud&, offices::billing_payment const&);
// Once for each payment. Refusal: not_found.
result<void> reverse_billing_payment(api::agency_cloud&,
                                     account_id,
                                     std::uint32_t number,
                                     account_id staff);
// Posts the payments that a crash or a failure has kept from the ledger.
result<void> post_billing_payments(api::agency_cloud&);

struct billed_order {
  order_id order;
  account_id account{};
  std::string name;  // the account's
};

// The orders of this booking that were charged to billing accounts, oldest first.
std::vector<billed_order> billed_orders_of(api::agency_cloud&, order_view const& of_booking);

}  // namespace chepiao::agency
