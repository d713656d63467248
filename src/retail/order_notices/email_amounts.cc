#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "retail/order_notices/email_draft.h"
#include "sales/read_model/order_view.h"

namespace chepiao::booking_mail {
namespace {

using amount_rows = std::vector<std::pair<std::string, minor_units>>;

minor_units minus(minor_units amount) {
  return minor_units{} - amount;
}

void add_to_row(amount_rows& rows, std::string const& label, minor_units amount) {
  auto const known = std::ranges::find(rows, label, &amount_rows::value_type::first);
  (known != rows.end() ? *known : rows.emplace_back(label, minor_units{})).second += amount;
}

// The tickets' prices include their extras, and are net of discounts.
amount_rows price_rows(draft const& d, order_view const& order) {
  if (order.card) {
    return {{d.words().name(order.card->terms.name), order.total}};
  }
  auto out = amount_rows{};
  auto discounts = amount_rows{};
  for (auto const& ticket : order.tickets) {
    for (auto const& unit : ticket.offer->extras) {
      add_to_row(out, d.words().name(unit.name), unit.price);
    }
    for (auto const& each : ticket.offer->discounts) {
      if (each.amount > minor_units{}) {
        add_to_row(discounts, std::string{d.words().discount(each.kind)}, minus(each.amount));
      }
    }
  }
  out.insert(out.end(), discounts.begin(), discounts.end());
  if (order.promo) {
    out.emplace_back(d.say("优惠码 {}", "Promo code {}", order.promo->code),
                     minus(order.promo->discount));
  }
  auto fares = order.total;
  for (auto const& [label, amount] : out) {
    fares = fares - amount;
  }
  out.emplace(out.begin(),
              order.replaces ? d.say("新车票", "New tickets") : d.say("票价", "Tickets"), fares);
  return out;
}

std::string lost_discount_label(draft const& d) {
  return d.say("其余车票不再享有的优惠", "Discount that your other tickets lose");
}

void add_change_rows(draft const& d, order_id id, exchange_view const& change, amount_rows& out) {
  auto const reclaimed = d.update.reclaimed.at(id);
  if (!change.keeps_places) {
    out.emplace_back(d.say("改签费", "Change fee"), change.fee - reclaimed);
  } else if (change.fee > minor_units{}) {
    out.emplace_back(d.say("取消附加服务的手续费", "Fee for removed extras"), change.fee);
  }
  if (reclaimed > minor_units{}) {
    out.emplace_back(lost_discount_label(d), reclaimed);
  }
  out.emplace_back(d.say("原车票抵扣", "Credit for old tickets"), minus(change.credit));
}

amount_rows sale_rows(draft const& d, order_news const& news) {
  auto const& order = d.update.order(news.order);
  auto const by_voucher = order.vouchers.redeemed;
  auto out = price_rows(d, order);
  auto paid = order.total;
  auto label = order.card ? d.say("实付", "Total paid") : d.say("实付票款", "Total paid");
  if (order.replaces) {
    add_change_rows(d, order.order, *order.replaces, out);
    paid += order.replaces->fee - order.replaces->credit;
    label = d.say("补付", "Extra paid");
  } else if (order.waits_for) {
    out.emplace_back(by_voucher == minor_units{}
                         ? d.say("已付预付款", "Deposit paid")
                         : d.say("已付预付款（含代金券 {}）", "Deposit paid, {} of it by voucher",
                                 d.money(by_voucher)),
                     minus(order.waits_for->deposit));
    paid = {};
    label = d.say("补付", "Extra paid");
  }
  if (by_voucher > minor_units{} && !order.waits_for) {
    out.emplace_back(d.say("代金券支付", "Paid by voucher"), minus(by_voucher));
    paid = paid - by_voucher;
    label = d.say("另行支付", "Rest paid");
  }
  if (news.amount > minor_units{}) {
    out.emplace_back(d.say("退款", "Refund"), news.amount);
  } else {
    out.emplace_back(label, paid);
  }
  return out;
}

amount_rows refund_rows(draft const& d) {
  auto amount = minor_units{};
  auto fee = minor_units{};
  auto restored = minor_units{};
  auto reclaimed = minor_units{};
  for (auto const& news : d.update.news) {
    if (news.is_refund()) {
      amount += news.amount;
      fee += news.fee;
      restored += news.restored;
      reclaimed += news.reclaimed;
    }
  }
  auto out = amount_rows{{d.say("所退车票", "Refunded tickets"), amount + fee - restored}};
  if (auto const& order = d.update.first_order(); order.card) {
    out = price_rows(d, order);
    if (auto const used = order.total - amount - fee; used > minor_units{}) {
      out.emplace_back(d.say("已使用部分", "Already used"), minus(used));
    }
  }
  out.emplace_back(d.say("退票费", "Refund fee"), minus(fee - reclaimed));
  if (reclaimed > minor_units{}) {
    out.emplace_back(lost_discount_label(d), minus(reclaimed));
  }
  if (restored > minor_units{}) {
    out.emplace_back(d.say("退还此前扣回的优惠", "Discount that you had paid back"), restored);
  }
  out.emplace_back(credited_by(d.update) == minor_units{} ? d.say("退款", "Refund")
                                                          : d.say("存入代金券", "Credit"),
                   amount);
  return out;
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

// For what was not paid with vouchers.
std::string payment_refund_route(draft const& d) {
  auto methods = std::set<payment_method>{};
  for (auto const& line : d.update.money) {
    // A late payment goes back through its provider, however the booking was paid.
    if (line.what == money_move::paid && d.update.kind() != letter_kind::money_returned) {
      methods.insert(line.method);
    }
  }
  methods.erase(payment_method::voucher);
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

}  // namespace

minor_units returned_by(booking_update const& update) {
  auto out = minor_units{};
  for (auto const& news : update.news) {
    out += news.amount;
  }
  return out;
}

minor_units credited_by(booking_update const& update) {
  auto out = minor_units{};
  for (auto const& news : update.news) {
    out += news.credit == voucher_id{} ? minor_units{} : news.amount;
  }
  return out;
}

std::string refund_route(draft const& d) {
  auto paid = minor_units{};
  auto by_voucher = minor_units{};
  for (auto const& order : d.update.booking.orders) {
    if (order.replaces && !was_ticketed(order.status)) {
      continue;  // its vouchers get their part back when it ends
    }
    by_voucher += order.vouchers.redeemed;
    for (auto const& line : d.update.money) {
      paid +=
          line.order == order.order && line.what == money_move::paid ? line.amount : minor_units{};
    }
  }
  if (by_voucher == minor_units{} || d.update.kind() == letter_kind::money_returned) {
    return payment_refund_route(d);
  }
  if (by_voucher >= paid) {
    return d.say("退款将退回您支付时使用的代金券。",
                 "Refunds go back to the voucher that you paid with.");
  }
  return payment_refund_route(d) +
         d.say("用代金券支付的部分只退回该代金券。",
               " The part that you paid by voucher can only go back to that voucher.");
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
  // Nothing was paid, as for a ride on a pass.
  auto const is_zero = [](auto const& row) { return row.second == minor_units{}; };
  if (tables.size() == 1 && std::ranges::all_of(tables.front(), is_zero)) {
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
