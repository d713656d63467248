#include "sales/booking/money/refund_routes.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <tuple>
#include <utility>
#include <variant>

#include "sales/booking/orders/booking_orders.h"

namespace chepiao {
namespace {

// One for each payment of these orders, oldest first.
std::vector<refund_source> sources_of(book const& b, std::span<std::uint32_t const> slots) {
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

// The vouchers of a change that awaits payment go back only when that change ends.
std::vector<refund_source> sources_of_booking(book const& b, std::uint32_t slot) {
  auto slots = booking_slots(b, slot);
  std::erase_if(slots,
                [&](std::uint32_t each) { return b.order(each).status == order_status::reserved; });
  return sources_of(b, slots);
}

// Draws the refunds of one decision in turn, from the book as it is before them.
class refund_router {
 public:
  explicit refund_router(book const& b) : book_{b} {}

  void on(auto const& /*gives nothing back*/) {}
  void on(order_reserved& e) {
    if (e.replaces) replaced_[e.order] = e.replaces->order;
  }
  void on(order_cancelled& e) { e.refunded_to = everything_of(e.order); }
  void on(order_expired& e) { e.refunded_to = everything_of(e.order); }
  void on(order_granted& e) { e.refunded_to = draw(e.order, e.returned); }
  void on(tickets_changed& e) { e.refunded_to = draw(e.order, e.returned); }
  void on(fee_returned& e) { e.refunded_to = draw(e.order, e.amount); }
  void on(tickets_refunded& e) { unless_credit(e); }
  void on(card_refunded& e) { unless_credit(e); }
  void on(discount_returned& e) { unless_credit(e); }
  void on(tickets_compensated& e) {
    // That of a recalled order has its route already.
    if (e.voucher == voucher_id{} && e.refunded_to.empty()) {
      e.refunded_to = draw(e.order, e.amount());
    }
  }

 private:
  void unless_credit(auto& e) {
    if (e.voucher == voucher_id{}) e.refunded_to = draw(e.order, e.amount);
  }

  refund_route draw(order_id order, minor_units amount) {
    if (amount == minor_units{}) return {};
    while (replaced_.contains(order)) {
      order = replaced_.at(order);
    }
    auto const slot = book_.slot_of(order);
    auto const [found, is_new] = bookings_.try_emplace(booking_id(book_, slot));
    if (is_new) found->second = sources_of_booking(book_, slot);
    return found->second.empty() ? refund_route{} : draw_refund(found->second, amount);
  }

  // Of an order that ends without tickets: a deposit, or what vouchers have paid.
  refund_route everything_of(order_id order) const {
    auto const slot = book_.slot_of(order);
    auto sources = sources_of(book_, std::span{&slot, 1});
    if (sources.empty()) return {};
    return draw_refund(sources, book_.order(slot).status == order_status::paid
                                    ? book_.waitlist().find(slot)->deposit
                                    : book_.supplement(slot).vouchers.redeemed);
  }

  book const& book_;
  std::map<order_id, order_id> replaced_;  // by the changes that this decision makes
  std::map<order_id, std::vector<refund_source>> bookings_;
};

}  // namespace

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

refund_route route_of_refund(book const& b, order_id order, minor_units amount) {
  auto sources = sources_of_booking(b, b.slot_of(order));
  return draw_refund(sources, amount);
}

void quote_route(book const& b, refund_route route, quote_view& out) {
  auto const& blocks = b.payments().blocks();
  for (auto const& part : route) {
    if (blocks.is_void(part.voucher) || blocks.blocked(part.voucher) > minor_units{}) {
      out.unusable_vouchers.push_back(part.voucher);
    }
  }
  out.refunded_to = std::move(route);
}

void add_refund_routes(book const& b, std::span<event> events) {
  auto router = refund_router{b};
  for (auto& each : events) {
    std::visit([&](auto& e) { router.on(e); }, each);
  }
}

}  // namespace chepiao
