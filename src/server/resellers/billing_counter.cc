#include <algorithm>
#include <utility>

#include "agency/directory/sale_refusals.h"
#include "agency/service/billing_accounts.h"
#include "agency/service/cloud.h"
#include "identity/accounts/invoice_book.h"
#include "server/common/caller.h"
#include "server/console/counter/staff_order.h"
#include "server/console/orders/order_json.h"
#include "server/resellers/billing_json.h"
#include "server/resellers/counter.h"
#include "server/resellers/endpoints.h"

// A clerk's side of billing accounts.

namespace chepiao::api::resellers {
namespace {

result<contract::ChargeableAccounts> list_chargeable_accounts(request_context const& c) {
  auto out = contract::ChargeableAccounts{};
  for (auto const& each : agency::all_billing_accounts(*c.agencies)) {
    if (each.is_active) out.accounts.push_back({billing_number_text(each.id), each.to.name});
  }
  return out;
}

result<void> check_chargeable(request_context const& c,
                              offices::billing_account const& account,
                              order_view const& order) {
  if (!account.is_active) return refuse(refusal_code::billing_account_suspended);
  if (order.waits_for || (order.card && order.card->terms.kind != product_kind::pass)) {
    return refuse(refusal_code::not_chargeable);
  }
  if (!order.replaces) return {};
  // A change would be added to that invoice too.
  auto const orders = TRY(console::cash_orders_of(c, order));
  auto const has_invoice = [&](order_id each) { return !c.accounts.invoices().of(each).empty(); };
  return std::ranges::any_of(orders, has_invoice) ? refuse(refusal_code::booking_invoiced)
                                                  : result<void>{};
}

api_result<reply> charge_order(request_context const& c,
                               offices::billing_account const& account,
                               order_view const& order) {
  auto const pay = [&](payment_id payment) {
    return pay_from_account(c, account.id, order, payment);
  };
  if (!is_payable(order)) return TRY(pay({}));
  TRY(check_chargeable(c, account, order));
  catch_up_funds(c);
  auto sold = agency::charge_billing_account(*c.agencies, account, order, pay);
  if (!sold) return std::unexpected{refusal_of_sale(c, account.id, sold.error())};
  console::record_clerk(c, *sold);
  return *std::move(sold);
}

api_result<order_response> charge_to_account(request_context const& c,
                                             contract::AccountCharge const& body) {
  TRY(idempotency_key(c.request));
  auto const order = TRY(console::others_order_in(c)).order;
  auto const account = TRY(billing_account_numbered(c, body.account, "account"));
  auto const decided = TRY(charge_order(c, account, order));
  return order_response{console::masked_order_json(c, decided.order), decision_headers(c, decided)};
}

}  // namespace

void add_billing_counter_endpoints(endpoint_table& table) {
  table.add<op::listChargeableAccounts>(list_chargeable_accounts);
  table.add<op::chargeBillingAccount>(charge_to_account, console::kCounterOrderAudit);
}

}  // namespace chepiao::api::resellers
