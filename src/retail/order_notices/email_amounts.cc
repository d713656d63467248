#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "retail/order_notices/email_draft.h"

namespace chepiao::booking_mail {
namespace {

using amount_rows = std::vector<std::pair<std::string, minor_units>>;

minor_units minus(minor_units amount) {
  return minor_units{} - amount;
}

// The tickets' prices are net of the discount.
amount_rows price_rows(draft const& d, order_view const& order) {
  auto const label = order.replaces ? d.say("新车票", "New tickets") : d.say("票价", "Tickets");
  if (!order.promo) {
    return {{label, order.total}};
  }
  return {{label, order.total + order.promo->discount},
          {d.say("优惠码 {}", "Promo code {}", order.promo->code), minus(order.promo->discount)}};
}

amount_rows sale_rows(draft const& d, order_news const& news) {
  auto const& order = d.update.order(news.order);
  auto out = price_rows(d, order);
  auto paid = order.total;
  if (order.replaces) {
    out.emplace_back(d.say("改签费", "Change fee"), order.replaces->fee);
    out.emplace_back(d.say("原车票抵扣", "Credit for old tickets"), minus(order.replaces->credit));
    paid += order.replaces->fee - order.replaces->credit;
  } else if (order.waits_for) {
    out.emplace_back(d.say("已付预付款", "Deposit paid"), minus(order.waits_for->deposit));
    paid = {};
  }
  if (news.amount > minor_units{}) {
    out.emplace_back(d.say("退款", "Refund"), news.amount);
  } else {
    out.emplace_back(order.replaces || order.waits_for ? d.say("补付", "Extra paid")
                                                       : d.say("实付票款", "Total paid"),
                     paid);
  }
  return out;
}

amount_rows refund_rows(draft const& d) {
  auto amount = minor_units{};
  auto fee = minor_units{};
  for (auto const& news : d.update.news) {
    if (news.is_refund()) {
      amount += news.amount;
      fee += news.fee;
    }
  }
  return {{d.say("所退车票", "Refunded tickets"), amount + fee},
          {d.say("退票费", "Refund fee"), minus(fee)},
          {d.say("退款", "Refund"), amount}};
}

// Empty if nothing was ever paid.
amount_rows booking_rows(draft const& d) {
  auto const sum = [&](money_move what) {
    auto total = minor_units{};
    for (auto const& line : d.update.money) {
      total += line.what == what ? line.amount : minor_units{};
    }
    return total;
  };
  auto const paid = sum(money_move::paid);
  auto const returned = sum(money_move::returned);
  auto const fees = sum(money_move::fee);
  if (paid == minor_units{}) {
    return {};
  }
  auto const& promo = d.update.first_order().promo;
  auto out =
      amount_rows{{promo ? d.say("累计支付（已优惠 {}）", "Paid so far, after a discount of {}",
                                 d.money(promo->discount))
                         : d.say("累计支付", "Paid so far"),
                   paid}};
  if (returned + fees > minor_units{}) {
    out.emplace_back(d.say("累计退款", "Refunds"), minus(returned));
    out.emplace_back(d.say("合计（含手续费 {}）", "Total, including {} in fees", d.money(fees)),
                     paid - returned);
  }
  return out;
}

}  // namespace

minor_units returned_by(booking_update const& update) {
  auto out = minor_units{};
  for (auto const& news : update.news) {
    out += news.amount;
  }
  return out;
}

std::string refund_route(draft const& d) {
  auto methods = std::set<payment_method>{};
  for (auto const& line : d.update.money) {
    // A late payment goes back through its provider, however the booking was paid.
    if (line.what == money_move::paid && d.update.kind() != letter_kind::money_returned) {
      methods.insert(line.method);
    }
  }
  if (!methods.contains(payment_method::counter)) {
    return methods == std::set{payment_method::balance}
               ? d.say("退款将退至您的账户余额。", "Refunds go to your account balance.")
               : d.say("退款将原路退回。", "Refunds go back to your original payment method.");
  }
  return d.say("在窗口支付的票款不会自动退回；如尚未领取退款，请凭预订号 {} 到售票窗口领取。",
               "Money paid at the counter is refunded there: unless you already have it, collect "
               "it at our ticket office with booking reference {}.",
               d.reference()) +
         (methods.size() > 1
              ? d.say("在线支付的部分将原路退回。", " Money paid online goes back the way it came.")
              : "");
}

void add_amounts(draft& d) {
  auto tables = std::vector<amount_rows>{};
  for (auto const& news : d.update.news) {
    if (news.is_sale()) {
      tables.push_back(sale_rows(d, news));
    }
  }
  if (std::ranges::any_of(d.update.news, &order_news::is_refund)) {
    tables.push_back(refund_rows(d));
  }
  if (tables.empty()) {
    tables.push_back(booking_rows(d));
  }
  if (tables.front().empty()) {
    return;
  }
  d.add(d.say("费用明细", "Payment"), block_style::heading);
  for (auto const& table : tables) {
    auto& block = d.content.blocks.emplace_back(email_block{.style = block_style::amounts});
    for (auto const& [label, amount] : table) {
      block.rows.push_back({label, d.money(amount)});
    }
  }
}

}  // namespace chepiao::booking_mail
