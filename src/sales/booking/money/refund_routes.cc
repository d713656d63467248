#include "sales/booking/money/refund_routes.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>
#include <variant>

#include "sales/booking/money/voucher_state.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/event/agency_payment.h"

namespace chepiao {
namespace {

constexpr auto kReplacedVouchersMax = 64;

// The vouchers of a change that awaits payment go back only when that change ends.
std::vector<refund_source> sources_of_booking(book const& b, std::uint32_t slot) {
  auto slots = booking_slots(b, slot);
  std::erase_if(slots,
                [&](std::uint32_t each) { return b.order(each).status == order_status::reserved; });
  return refund_sources(b, slots);
}

bool may_have_several_payers(std::span<refund_source const> sources) {
  return sources.size() > 1 && std::ranges::any_of(sources, [](refund_source const& each) {
           return is_agency_payment(each.left);
         });
}

// Those of the orders that are of this booking, with all that they have replaced.
std::set<order_id> lineage_of(book const& b, std::uint32_t slot, std::set<order_id> const& orders) {
  auto out = std::set<order_id>{};
  auto const all = booking_orders(b, slot);
  for (auto const& each : std::views::reverse(all)) {
    if (orders.contains(each.order)) out.insert(each.order);
    if (!each.replaces || !out.contains(each.order)) continue;
    out.insert(each.replaces->order);
    for (auto const& other : each.replaces->others) {
      out.insert(other.order);
    }
  }
  return out;
}

// Takes from the payments that were made for these orders before it takes from the others.
refund_route draw_own_first(book const& b,
                            std::set<order_id> const& orders,
                            std::vector<refund_source>& sources,
                            minor_units amount) {
  auto own = std::vector<refund_source>{};
  auto others = std::vector<refund_source>{};
  auto of_own = minor_units{};
  for (auto const& each : sources) {
    auto const is_own = orders.contains(b.payments().find(each.left.payment)->order);
    (is_own ? own : others).push_back(each);
    if (is_own) of_own = std::min(amount, of_own + each.left.amount);
  }
  auto out = draw_refund(own, of_own);
  std::ranges::move(draw_refund(others, amount - of_own), std::back_inserter(out));
  sources = std::move(own);
  std::ranges::move(others, std::back_inserter(sources));
  return out;
}

// The orders of which a decision takes tickets back.
std::set<order_id> orders_given_up(std::span<event const> events) {
  auto out = std::set<order_id>{};
  for (auto const& each : events) {
    if (auto const* const refund = std::get_if<tickets_refunded>(&each)) out.insert(refund->order);
    if (auto const* const change = std::get_if<tickets_changed>(&each)) {
      out.insert(change->old_order);
      for (auto const& other : change->others) {
        out.insert(other.order);
      }
    }
  }
  return out;
}

// Draws the refunds of one decision in turn, from the book as it is before them.
class refund_router {
 public:
  refund_router(book const& b, std::span<event const> events) : book_{b}, events_{events} {}

  void on(auto const& /*gives nothing back*/) {}
  void on(order_reserved& e) {
    if (e.replaces) replaced_[e.order] = e.replaces->order;
  }
  void on(order_cancelled& e) {
    if (e.refunded_to.empty()) e.refunded_to = everything_of(e.order);
  }
  void on(order_expired& e) { e.refunded_to = everything_of(e.order); }
  void on(order_granted& e) { e.refunded_to = draw(e.order, e.returned); }
  void on(tickets_changed& e) { e.refunded_to = draw(e.order, e.returned); }
  void on(fee_returned& e) { e.refunded_to = draw(e.order, e.amount); }
  void on(tickets_refunded& e) { unless_credit(e); }
  void on(card_refunded& e) { unless_credit(e); }
  void on(discount_returned& e) { unless_credit(e); }
  void on(tickets_compensated& e) {
    if (e.voucher == voucher_id{} && e.refunded_to.empty()) {
      e.refunded_to = draw(e.order, e.amount());
    }
  }

 private:
  void unless_credit(auto& e) {
    if (e.voucher == voucher_id{} && e.refunded_to.empty()) e.refunded_to = draw(e.order, e.amount);
  }

  refund_route draw(order_id order, minor_units amount) {
    if (amount == minor_units{}) return {};
    while (replaced_.contains(order)) {
      order = replaced_.at(order);
    }
    auto const slot = book_.slot_of(order);
    auto const [found, is_new] = bookings_.try_emplace(booking_id(book_, slot));
    if (is_new) found->second = sources_of_booking(book_, slot);
    auto& sources = found->second;
    if (sources.empty()) return {};
    if (!may_have_several_payers(sources)) {
      return replace_void_vouchers(book_, found->first, draw_refund(sources, amount));
    }
    auto own = lineage_of(book_, slot, orders_given_up(events_));
    if (own.empty()) own = lineage_of(book_, slot, {order});
    return replace_void_vouchers(book_, found->first, draw_own_first(book_, own, sources, amount));
  }

  // Of an order that ends without tickets: a deposit, or what vouchers have paid.
  refund_route everything_of(order_id order) const {
    auto const slot = book_.slot_of(order);
    auto sources = refund_sources(book_, std::span{&slot, 1});
    if (sources.empty()) return {};
    // A hold has bought nothing, and must not turn a stolen voucher into a new one.
    if (book_.order(slot).status != order_status::paid) {
      return draw_refund(sources, book_.supplement(slot).vouchers.redeemed);
    }
    return replace_void_vouchers(book_, booking_id(book_, slot),
                                 draw_refund(sources, book_.waitlist().find(slot)->deposit));
  }

  book const& book_;
  std::span<event const> events_;
  std::map<order_id, order_id> replaced_;  // by the changes that this decision makes
  std::map<order_id, std::vector<refund_source>> bookings_;
};

}  // namespace

std::vector<refund_source> refund_sources(book const& b, std::span<std::uint32_t const> slots) {
  auto out = std::vector<refund_source>{};
  for (auto const slot : slots) {
    for (auto const& part : b.payments().parts_of(b.order(slot).id)) {
      auto const known = std::ranges::find(
          out, part.payment, [](refund_source const& each) { return each.left.payment; });
      if (known == out.end()) {
        out.push_back({.left = part, .paid_at = b.payments().find(part.payment)->begun_at});
      } else {
        known->left.amount += part.amount;
      }
    }
  }
  return out;
}

refund_route draw_refund(std::vector<refund_source>& sources, minor_units amount) {
  // The tenders of one counter sale share their time, and their ids count up.
  std::ranges::stable_sort(sources, {}, [](refund_source const& each) {
    auto const is_tender = each.left.method == payment_method::counter;
    return std::tuple{each.paid_at, each.left.method != payment_method::voucher,
                      is_tender ? each.left.payment : payment_id{}};
  });
  auto out = refund_route{};
  for (auto& each : std::views::reverse(sources)) {
    if (auto const taken = std::min(each.left.amount, amount); taken > minor_units{}) {
      each.left.amount = each.left.amount - taken;
      amount = amount - taken;
      out.emplace_back(each.left).amount = taken;
    }
  }
  if (amount > minor_units{}) {
    out.push_back({.method = payment_method::sandbox, .amount = amount});
  }
  return out;
}

refund_route replace_void_vouchers(book const& b, order_id booking, refund_route route) {
  for (auto& part : route) {
    if (part.method != payment_method::voucher) continue;
    // Its buyer has the money that a reversal has blocked.
    auto const& blocks = b.payments().blocks();
    auto const is_replaced = [&] {
      return blocks.is_void(part.voucher) && blocks.blocked(part.voucher) == minor_units{};
    };
    // Staff may have voided the replacements too, and their ids could form a cycle.
    for (auto left = kReplacedVouchersMax; left > 0 && is_replaced(); --left) {
      part.voucher = replacement_of(part.voucher, booking);
    }
  }
  return route;
}

refund_route route_of_refund(book const& b, order_id order, quote_view const& cost) {
  auto const slot = b.slot_of(order);
  auto sources = sources_of_booking(b, slot);
  if (!may_have_several_payers(sources)) {
    return replace_void_vouchers(b, booking_id(b, slot), draw_refund(sources, cost.to_return));
  }
  auto given_up = std::set{cost.order};
  for (auto const& line : cost.lines) {
    for (auto const& other : line.others) {
      given_up.insert(other.order);
    }
  }
  return replace_void_vouchers(
      b, booking_id(b, slot),
      draw_own_first(b, lineage_of(b, slot, given_up), sources, cost.to_return));
}

void quote_route(book const& b, refund_route route, quote_view& out) {
  auto const& blocks = b.payments().blocks();
  for (auto const& part : route) {
    if (blocks.is_void(part.voucher) || blocks.blocked(part.voucher) > minor_units{}) {
      out.unusable_vouchers.push_back(part.voucher);
    }
    if (auto const* const paid = b.payments().find(part.payment)) {
      out.already_returned += std::min(paid->unclaimed_credit(), part.amount);
    }
  }
  out.refunded_to = std::move(route);
}

void add_refund_routes(book const& b, std::span<event> events) {
  auto router = refund_router{b, events};
  for (auto& each : events) {
    std::visit([&](auto& e) { router.on(e); }, each);
  }
}

}  // namespace chepiao
