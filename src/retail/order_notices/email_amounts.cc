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

minor_units charged_to_accounts(booking_update const& update) {
  auto out = minor_units{};
  for (auto const& [order, amount] : update.charged) {
    out += amount;
  }
  return out;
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
        add_to_row(discounts, d.words().discount(each.kind), minus(each.amount));
      }
    }
  }
  out.insert(out.end(), discounts.begin(), discounts.end());
  if (order.promo) {
    out.emplace_back(d.say("email.payment.promo", {{"code", order.promo->code}}),
                     minus(order.promo->discount));
  }
  auto fares = order.total;
  for (auto const& [label, amount] : out) {
    fares = fares - amount;
  }
  out.emplace(out.begin(),
              order.replaces ? d.say("email.payment.new_tickets") : d.say("email.payment.tickets"),
              fares);
  return out;
}

std::string lost_discount_label(draft const& d) {
  return d.say("email.payment.discount_lost");
}

void add_change_rows(draft const& d, order_id id, exchange_view const& change, amount_rows& out) {
  auto const reclaimed = d.update.reclaimed.at(id);
  if (!change.keeps_places) {
    out.emplace_back(d.say("ticket.fee.change"), change.fee - reclaimed);
  } else if (change.fee > minor_units{}) {
    out.emplace_back(d.say("ticket.fee.extras"), change.fee);
  }
  if (reclaimed > minor_units{}) {
    out.emplace_back(lost_discount_label(d), reclaimed);
  }
  out.emplace_back(d.say("email.payment.old_tickets"), minus(change.credit));
}

amount_rows sale_rows(draft const& d, order_news const& news) {
  auto const& order = d.update.order(news.order);
  auto const by_voucher = order.vouchers.redeemed;
  auto out = price_rows(d, order);
  auto paid = order.total;
  auto label = order.card ? d.say("email.payment.card_total") : d.say("email.payment.total");
  if (order.replaces) {
    add_change_rows(d, order.order, *order.replaces, out);
    if (news.restored > minor_units{}) {
      out.emplace_back(d.say("email.payment.discount_restored"), minus(news.restored));
    }
    paid += order.replaces->fee - order.replaces->credit;
    label = d.say("email.payment.extra");
  } else if (order.waits_for) {
    out.emplace_back(by_voucher == minor_units{} ? d.say("email.payment.deposit")
                                                 : d.say("email.payment.deposit_with_voucher",
                                                         {{"amount", d.money(by_voucher)}}),
                     minus(order.waits_for->deposit));
    paid = {};
    label = d.say("email.payment.extra");
  }
  if (by_voucher > minor_units{} && !order.waits_for) {
    out.emplace_back(d.say("email.payment.voucher"), minus(by_voucher));
    paid = paid - by_voucher;
    label = d.say("email.payment.rest");
  }
  if (d.update.charged.contains(order.order)) label = d.say("shop.order.onAccount");
  if (news.amount > minor_units{}) {
    out.emplace_back(d.say("email.payment.refund"), news.amount);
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
  auto out = amount_rows{{d.say("email.payment.refunded_tickets"), amount + fee - restored}};
  if (auto const& order = d.update.first_order(); order.card) {
    out = price_rows(d, order);
    if (auto const used = order.total - amount - fee; used > minor_units{}) {
      out.emplace_back(d.say("email.payment.used"), minus(used));
    }
  }
  auto const is_partial = std::ranges::any_of(d.update.news, &order_news::is_partial);
  out.emplace_back(is_partial ? d.say("email.payment.not_refunded") : d.say("ticket.fee.refund"),
                   minus(fee - reclaimed));
  if (reclaimed > minor_units{}) {
    out.emplace_back(lost_discount_label(d), minus(reclaimed));
  }
  if (restored > minor_units{}) {
    out.emplace_back(d.say("email.payment.discount_restored"), restored);
  }
  out.emplace_back(credited_by(d.update) == minor_units{} ? d.say("email.payment.refund")
                                                          : d.say("email.payment.credit"),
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
  auto const charged = charged_to_accounts(d.update);
  auto out = amount_rows{};
  if (paid > charged) {
    out.emplace_back(
        promo ? d.say("email.payment.so_far_discounted", {{"amount", d.money(promo->discount)}})
              : d.say("email.payment.so_far"),
        paid - charged);
  }
  if (charged > minor_units{}) out.emplace_back(d.say("shop.order.onAccount"), charged);
  if (returned + fees > minor_units{}) {
    out.emplace_back(d.say("email.payment.refunds"), minus(returned));
    out.emplace_back(d.say("email.payment.total_with_fees", {{"amount", d.money(fees)}}),
                     paid - returned);
  } else if (out.size() > 1) {
    out.emplace_back(d.say("shop.order.total"), paid);
  }
  return out;
}

// Staff may have taken the payment for a change of what an agent sold.
std::string counter_refund_route(draft const& d) {
  auto paid = minor_units{};
  for (auto const& line : d.update.money) {
    if (line.what == money_move::paid && line.method == payment_method::counter) {
      paid += line.amount;
    }
  }
  auto const charged = charged_to_accounts(d.update);
  auto out = std::string{};
  auto const add = [&](std::string const& route) { out += (out.empty() ? "" : d.space()) + route; };
  if (d.update.paid_by_agency > minor_units{}) add(agency_refund_route(d));
  if (charged > minor_units{}) add(d.say("email.payment.to_account"));
  if (out.empty() || paid > d.update.paid_by_agency + charged) {
    add(staff_refund_route(d));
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
    return methods == std::set{payment_method::balance} ? d.say("email.payment.to_balance")
                                                        : d.say("email.payment.to_method");
  }
  return counter_refund_route(d) +
         (methods.size() > 1 ? d.space() + d.say("email.payment.online_part") : "");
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

std::string staff_refund_route(draft const& d) {
  return d.say(d.update.first_order().is_opening ? "email.payment.of_imported_booking"
                                                 : "email.payment.at_counter",
               {{"reference", d.reference()}});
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
    return d.say("email.payment.to_voucher");
  }
  return payment_refund_route(d) + d.space() + d.say("email.payment.voucher_part");
}

void add_amounts(draft& d) {
  if (d.update.kind() == letter_kind::refund_failed || d.update.news.front().is_reversal) {
    return;  // they would show it as refunded
  }
  if (auto const& first = d.update.first_order();
      first.is_opening && first.card && d.update.kind() == letter_kind::order_ticketed) {
    return;  // its price is what was left of the pass, and not what the buyer paid
  }
  auto tables = std::vector<amount_rows>{};
  for (auto const& news : d.update.news) {
    // A move costs nothing, so it has amounts to show only if money goes back.
    if (news.is_sale() && (news.kind != letter_kind::order_moved || news.amount > minor_units{})) {
      tables.push_back(sale_rows(d, news));
    }
  }
  auto const ends_tickets = [](order_news const& news) {
    return news.is_refund() && !news.is_fee_return();
  };
  if (std::ranges::any_of(d.update.news, ends_tickets)) {
    tables.push_back(refund_rows(d));
  }
  if (tables.empty()) {
    if (d.update.kind() == letter_kind::order_moved) return;
    tables.push_back(booking_rows(d));
  }
  // Nothing was paid, as for a ride on a pass.
  auto const is_zero = [](auto const& row) { return row.second == minor_units{}; };
  if (tables.size() == 1 && std::ranges::all_of(tables.front(), is_zero)) {
    return;
  }
  d.add(d.say("email.payment.title"), block_style::heading);
  for (auto const& table : tables) {
    auto& block = d.content.blocks.emplace_back(email_block{.style = block_style::amounts});
    for (auto const& [label, amount] : table) {
      block.rows.push_back({label, d.money(amount)});
    }
  }
  // The reader expects a test to cost nothing.
  if (std::ranges::any_of(d.update.news, [&](order_news const& news) {
        auto const& order = d.update.order(news.order);
        return news.is_sale() && order.is_test && order.vouchers.redeemed > minor_units{};
      })) {
    d.add(d.say("email.payment.voucher_in_test"), block_style::note);
  }
}

}  // namespace chepiao::booking_mail
