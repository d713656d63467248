#include <algorithm>
#include <optional>
#include <string>

#include "retail/order_notices/email_draft.h"
#include "sales/event/tender_names.h"

namespace chepiao::booking_mail {
namespace {

std::string reseller_name(draft const& d) {
  return d.buyers.reseller ? d.buyers.reseller(d.update.first_order().account) : "";
}

std::string refund_source_label(draft const& d, funding_source const& source) {
  if (source.method == payment_method::voucher) {
    auto const& code = d.buyers.voucher_code;
    return d.say("shop.order.refundTo.voucher",
                 {{"start", code ? voucher_name(code(source.voucher)) : ""}});
  }
  if (source.method == payment_method::balance) return d.say("shop.order.refundTo.balance");
  if (source.method != payment_method::counter) return d.say("shop.order.refundTo.online");
  if (source.is_tender(kOnAccountCode)) return d.say("shop.order.refundTo.account");
  if (source.is_tender(kAgencyFundsCode)) {
    auto const name = reseller_name(d);
    return name.empty() ? d.say("shop.order.refundTo.agency")
                        : d.say("shop.order.refundTo.reseller", {{"name", name}});
  }
  if (source.tender.is_cash() && d.update.first_order().is_opening) {
    return d.say("email.payment.by_staff");
  }
  if (source.tender.is_cash()) return d.say("shop.order.refundTo.cash");
  return source.tender.name.empty() ? d.say("shop.order.refundTo.card") : source.tender.name;
}

// Nothing if it is not known yet, or an earlier refund may have used the reversal up.
std::optional<minor_units> rest_after_reversal(booking_update const& update, minor_units amount) {
  auto all_refunds = minor_units{};
  for (auto const& each : update.booking.orders) {
    all_refunds += each.returned;
  }
  if (update.is_disputed || all_refunds != amount || update.split.size() != 1) return std::nullopt;
  return std::max(amount - update.reversed, minor_units{});
}

}  // namespace

std::string agency_refund_route(draft const& d) {
  auto const name = reseller_name(d);
  return name.empty() ? d.say("email.payment.to_agency")
                      : d.say("email.payment.to_reseller", {{"name", name}});
}

void add_refund_news(draft& d) {
  if (d.update.news.front().is_reversal) return;
  auto const amount = returned_by(d.update) - credited_by(d.update);
  if (amount <= minor_units{} || d.update.kind() == outbound::letter_kind::refund_failed) return;
  auto const say_refund = [&](std::string const& how) {
    d.add(d.say("email.news.refund", {{"amount", d.money(amount)}, {"how", how}}));
    if (d.update.reversed > minor_units{}) {
      d.add(d.say("shop.order.reversed", {{"amount", d.money(d.update.reversed)}}));
      if (auto const rest = rest_after_reversal(d.update, amount)) {
        d.add(d.say("email.news.refund_rest", {{"amount", d.money(*rest)}}));
      }
    }
  };
  auto const& split = d.update.split;
  if (split.empty()) return say_refund(refund_route(d));
  auto const has = [&](payment_method method) {
    return std::ranges::any_of(split,
                               [&](auto const& each) { return each.source.method == method; });
  };
  if (split.size() == 1 && !has(payment_method::voucher) && !has(payment_method::counter)) {
    return say_refund(has(payment_method::balance) ? d.say("email.payment.to_balance")
                                                   : d.say("email.payment.to_method"));
  }
  say_refund(d.say("email.payment.split"));
  auto& block = d.content.blocks.emplace_back(email_block{.style = block_style::amounts});
  for (auto const& each : split) {
    block.rows.push_back({refund_source_label(d, each.source), d.money(each.amount)});
  }
  // The last row of a table of amounts is shown as its sum.
  if (split.size() > 1) block.rows.push_back({d.say("email.payment.refund"), d.money(amount)});
  auto const to_agency = std::ranges::count_if(
      split, [](funding_share const& each) { return each.source.is_tender(kAgencyFundsCode); });
  if (to_agency > 0) d.add(agency_refund_route(d));
  if (std::ranges::any_of(split, [](funding_share const& each) {
        return each.source.method == payment_method::counter &&
               !is_account_tender(each.source.tender.code);
      })) {
    auto const* const paid_out = d.update.first_order().is_opening
                                     ? "email.payment.paid_out_of_import"
                                     : "email.payment.paid_out";
    d.add(d.update.is_due_at_counter ? staff_refund_route(d) : d.say(paid_out));
  }
  for (auto const voucher : d.update.new_vouchers) {
    d.add(d.say("email.payment.voucher_replaced"));
    add_voucher_code(d, voucher);
  }
  if (has(payment_method::voucher) && d.update.new_vouchers.empty()) {
    d.add(d.say("email.payment.voucher_again"));
  }
}

}  // namespace chepiao::booking_mail
