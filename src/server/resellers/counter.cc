#include "server/resellers/counter.h"

#include <algorithm>
#include <cstdint>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/service/account_sales.h"
#include "agency/service/agency_refunds.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "back_office/counter/refusals.h"
#include "contract/counter.h"
#include "contract/finance.h"
#include "contract/staff_orders.h"
#include "platform/i18n/local_format.h"
#include "sales/command/refusals.h"
#include "server/common/caller.h"
#include "server/console/counter/after_sale.h"
#include "server/console/counter/staff_order.h"
#include "server/console/orders/order_json.h"
#include "server/console/orders/order_search.h"
#include "server/contract/money.h"

namespace chepiao::api::resellers {
namespace {

constexpr auto kFundsDigits = 4;

std::int64_t fine_units_in_minor(currency money) {
  auto step = std::int64_t{1};
  for (auto i = int{minor_digits(money)}; i < kFundsDigits; ++i) step *= 10;
  return step;
}

api_result<reply> charge_and_pay(request_context const& c, order_view const& order) {
  auto const pay = [&](payment_id payment) {
    return pay_from_account(c, c.caller, order, payment);
  };
  if (!is_payable(order)) return TRY(pay({}));
  auto const terms = TRY(own_terms(c));
  TRY(check_may_sell(c, terms));
  catch_up_funds(c);
  auto sold = agency::sell_on_account(*c.agencies, terms, order, pay);
  if (!sold) return std::unexpected{refusal_of_sale(c, c.caller, sold.error())};
  return *std::move(sold);
}

api_result<order_response> pay_on_account(request_context const& c,
                                          contract::CounterPayment const& body) {
  TRY(idempotency_key(c.request));
  if (body.method != "counter") return refuse(refusal_code::unsupported_payment_method, "method");
  auto const order = TRY(console::others_order_in(c)).order;
  auto const decided = TRY(charge_and_pay(c, order));
  return order_response{console::masked_order_json(c, decided.order), decision_headers(c, decided)};
}

result<with_headers<contract::CounterResult>> void_account_sale(request_context const& c,
                                                                contract::Empty const&) {
  auto const order = TRY(console::others_order_in(c)).order;
  auto const paid_at = agency::charged_at(*c.agencies, order);
  if (!paid_at) return refuse(refusal_code::not_own_sale);
  auto const command = void_sale{
      .order = order.order, .staff = c.caller, .until = *paid_at + c.catalog.limits.void_window};
  auto const decided = TRY(console::submit_as_staff(c, command, "void"));
  auto body = TRY(console::pay_out_due(c, decided.order, tender_scope::cash));
  return with_headers<contract::CounterResult>{std::move(body), decision_headers(c, decided)};
}

result<contract::OrderSearchResult> search_own_orders(request_context const& c,
                                                      contract::OrderSearch const& body) {
  return console::search_orders_of(c, body, [&](account_id customer) {
    return agency::is_customer_of(*c.agencies, c.caller, customer);
  });
}

}  // namespace

result<offices::sales_terms> own_terms(request_context const& c) {
  if (c.agencies == nullptr) return refuse(refusal_code::not_allowed);
  auto terms = agency::sales_terms_of(*c.agencies, c.caller);
  if (!terms || c.agencies->back.now()->members->find(c.caller) == nullptr) {
    return refuse(refusal_code::not_allowed);
  }
  return *std::move(terms);
}

result<void> check_may_sell(request_context const& c, offices::sales_terms const& terms) {
  auto const records = c.agencies->back.now();
  auto const* const member = records->members->find(terms.user);
  return terms.is_active && member != nullptr && member->status == offices::member_status::active
             ? result<void>{}
             : refuse(refusal_code::reseller_suspended);
}

bool is_payable(order_view const& order) {
  return order.status == order_status::reserved || order.status == order_status::init;
}

// With its amount, so that the engine refuses any other than the one that was charged. The payer
// stands in place of the staff member, which is how every fold tells it from cash.
result<reply> pay_from_account(request_context const& c,
                               account_id payer,
                               order_view const& order,
                               payment_id payment) {
  auto const meaning =
      payer == c.caller ? "on account" : fmt::format("on account {}", std::to_underlying(payer));
  return console::submit_as_staff(c,
                                  pay_order{.order = order.order,
                                            .method = payment_method::counter,
                                            .payment = payment,
                                            .staff = payer,
                                            .tenders = {{.tender = {}, .amount = order.due}}},
                                  meaning);
}

api_error refusal_of_sale(request_context const& c,
                          account_id payer,
                          agency::account_sale_error const& error) {
  if (!error.needed) return api_error{error.why};
  auto const money = agency::ledger_currency(*c.agencies);
  auto const step = fine_units_in_minor(money);
  auto const available = minor_units{count(agency::available_funds(*c.agencies, payer)) / step};
  auto const missing =
      std::max(minor_units{count(*error.needed) / step} - available, minor_units{});
  auto const as_json = [&](minor_units amount) {
    return boost::json::parse(contract::to_json(contract::money(amount, money)));
  };
  auto const text = [&](minor_units amount, language in) { return local_money(amount, money, in); };
  auto const is_own = payer == c.caller;
  return {
      refusal_code::insufficient_balance,
      {{"available", as_json(available)},
       {"missing", as_json(missing)},
       {"detail", fmt::format("{} account has {} available, and this sale needs {} more. {}",
                              is_own ? "Your" : "The", text(available, language::en),
                              text(missing, language::en),
                              is_own ? "Top it up, or ask the operator for more credit"
                                     : "Take another tender, or ask finance to raise its limit")},
       {"detail_zh", fmt::format("账户可用金额为 {}，本单还差 {}。{}",
                                 text(available, language::zh), text(missing, language::zh),
                                 is_own ? "请充值，或请运营方提高信用额度"
                                        : "请换一种付款方式，或请财务提高信用额度")}}};
}

// What fails is tried again within a minute.
void catch_up_funds(request_context const& c) {
  agency::finish_open_charges(*c.agencies);
  std::ignore = cloud::credit_refunds(*c.agencies);
}

contract::Money funds_json(request_context const& c, agency::fine_units amount) {
  auto const money = agency::ledger_currency(*c.agencies);
  auto const step = fine_units_in_minor(money);
  auto out = contract::money(minor_units{count(amount) / step}, money);
  if (count(amount) % step != 0) {
    out.amount = count(amount);
    out.exponent = kFundsDigits;
  }
  return out;
}

void add_counter_endpoints(endpoint_table& table) {
  table.add<op::takeCash>(pay_on_account);
  table.add<op::voidSale>(void_account_sale);
  table.add<op::searchOrders>(search_own_orders);
}

}  // namespace chepiao::api::resellers
