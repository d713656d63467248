#include "server/console/counter/receipt.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <utility>
#include <vector>

#include "back_office/reporting/reporting_store.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"
#include "platform/text/scan.h"
#include "retail/documents/included_taxes.h"
#include "retail/payment/payment_counter.h"
#include "sales/event/tender_names.h"
#include "server/common/earlier_orders.h"
#include "server/console/counter/reseller_cash.h"
#include "server/console/counter/shift_view.h"
#include "server/endpoint/booking_access.h"
#include "server/v1/invoice_lines.h"

namespace chepiao::api::console {
namespace {

void add_receipt_total(cash_receipt& out,
                       found_booking const& booking,
                       booking_refunds const& refunds,
                       payment::unpaid_refunds const& unpaid,
                       language in) {
  auto total = minor_units{};
  auto paid_elsewhere = minor_units{};
  for (auto const& line : booking.money) {
    if (line.what == money_move::returned) total = total - line.amount;
    if (line.what != money_move::paid) continue;
    total += line.amount;
    if (line.method != payment_method::counter) paid_elsewhere += line.amount;
  }
  auto by_voucher = minor_units{};
  auto to_voucher = minor_units{};
  auto refunded_online = minor_units{};
  for (auto const& order : booking.orders) {
    by_voucher += order.vouchers.redeemed;
    to_voucher += order.vouchers.credited;
  }
  for (auto const& [source, amount] : refunds.shares) {
    if (source.method == payment_method::counter) continue;
    (source.method == payment_method::voucher ? to_voucher : refunded_online) += amount;
  }
  auto const unit = booking.orders.front().money;
  auto const add = [&](char const* key, minor_units amount) {
    if (amount > minor_units{}) {
      out.elsewhere.emplace_back(translator{in}(key), printed_money(amount, unit, in));
    }
  };
  add("receipt.paid_voucher", by_voucher);
  add("receipt.paid_online", paid_elsewhere - by_voucher);
  add("receipt.refunded_voucher", to_voucher);
  add("receipt.refunded_online", refunded_online - unpaid.delayed - unpaid.held);
  add("receipt.due", refunds.due_at_counter + unpaid.delayed + unpaid.held);
  out.total = printed_money(total, unit, in);
}

void add_receipt_taxes(cash_receipt& out,
                       request_context const& c,
                       found_booking const& booking,
                       language in) {
  if (booking.orders.front().is_opening) return;  // the former system has shown its tax
  auto lines = std::vector<tax_line>{};
  for (auto const& order : booking.orders) {
    auto const taxed = with_earlier_tax(order, c.earlier_rates, c.schedule);
    for (auto const& l : v1::lines_of(taxed, c.schedule, in)) {
      lines.push_back(
          {.rate = {l.country, l.own_permille.value_or(0)}, .base = l.net, .tax = l.tax()});
    }
  }
  out.taxes = included_taxes(lines, booking.orders.front().money, in);
}

std::vector<cash_movement> receipt_movements(request_context const& c,
                                             std::span<order_view const> orders,
                                             std::optional<reseller_cash> const& reseller) {
  auto out = as_corrected(order_cash_movements(c, orders));
  auto of_accounts = billed_movements_of(c, orders.front());
  if (reseller) std::ranges::copy(reseller->movements, std::back_inserter(of_accounts));
  if (of_accounts.empty()) return out;
  for (auto const& each : of_accounts) {
    if (std::ranges::count(orders, each.order, &order_view::order) > 0) out.push_back(each);
  }
  std::ranges::stable_sort(out, {}, &cash_movement::at);
  return out;
}

}  // namespace

result<cash_receipt> receipt_of(request_context const& c,
                                std::span<order_view const> orders,
                                std::optional<std::string_view> tendered_text,
                                language in) {
  auto out = cash_receipt{};
  // The passenger gets the tickets even while the store is behind.
  if (!c.sums.catch_up()) {
    out.is_unavailable = true;
    return out;
  }
  auto paid = std::optional<minor_units>{};
  auto const reseller = reseller_cash_of(c, orders.front());
  if (reseller) out.reseller = reseller->name;
  for (auto const& each : receipt_movements(c, orders, reseller)) {
    auto const is_payout = each.amount < minor_units{};
    out.lines.push_back({.time = numeric_time(each.at, c.schedule.operator_offset(each.at), in),
                         .is_payout = is_payout,
                         .amount = printed_money(
                             is_payout ? minor_units{} - each.amount : each.amount, each.money, in),
                         .tender = each.tender.code,
                         .tender_name = each.tender.name,
                         .is_on_account = each.tender.code == kOnAccountCode});
    out.is_void = out.is_void || each.kind == cash_kind::voided;
    if (!is_payout && (each.tender.is_cash() || each.tender.code == kAgencyFundsCode)) {
      paid = each.amount;
    }
  }
  auto const booking = load_booking(c, orders.front().order, std::nullopt);
  if (booking && booking->refunds && booking->orders.size() == orders.size()) {
    out.seller = c.version.invoicing.seller;
    auto refunds = *booking->refunds;
    if (reseller) refunds.due_at_counter += reseller->owed;
    add_receipt_total(out, *booking, refunds, c.payments.unpaid_refunds_of(booking->orders), in);
    add_receipt_taxes(out, c, *booking, in);
  }
  if (tendered_text) {
    auto const tendered = parse_integer<std::int64_t>(*tendered_text);
    if (!tendered || *tendered < count(paid.value_or(minor_units{}))) {
      return refuse(refusal_code::invalid_field, "tendered");
    }
    if (paid) {
      out.tendered = printed_money(minor_units{*tendered}, orders.front().money, in);
      out.change = printed_money(minor_units{*tendered} - *paid, orders.front().money, in);
    }
  }
  return out;
}

}  // namespace chepiao::api::console
