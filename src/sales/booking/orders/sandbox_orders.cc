#include "sales/booking/orders/sandbox_orders.h"

#include <algorithm>
#include <cstddef>
#include <vector>

namespace chepiao {
namespace {

minor_units worth_of_valid_tickets(book const& b, std::uint32_t slot) {
  auto const& order = b.order(slot);
  auto const gone = b.refunded(slot);
  auto sum = minor_units{};
  for (auto i = std::size_t{0}; i < order.tickets; ++i) {
    if (!gone.has(i)) {
      sum += b.ticket(order, i).price();
    }
  }
  return sum;
}

}  // namespace

bool is_test_order(book const& b, std::uint32_t slot, order_status status) {
  if (status == order_status::init || status == order_status::reserved ||
      status == order_status::cancelled || status == order_status::expired) {
    return false;
  }
  auto const& own = b.order(slot);
  for (auto i = std::size_t{0}; b.has_offers() && i < own.tickets; ++i) {
    if (auto const& pass = b.offer(b.ticket(own, i))->pass; pass && pass->is_test) return true;
  }
  auto sources = std::vector<std::uint32_t>{};  // the orders whose money has reached this one
  for (auto next = std::size_t{0};; slot = sources[next++]) {
    // An order for which nothing was due keeps the default method, which is the sandbox.
    if (b.order(slot).is_provider_test ||
        (b.order(slot).method == payment_method::sandbox && b.due(slot) > minor_units{})) {
      return true;
    }
    auto const* const change = b.changes().find(slot);
    auto const has_credit = change != nullptr && change->credit > minor_units{};
    // A ticket that costs nothing, such as a companion's, is as real as the one that it replaces.
    auto const is_free = change != nullptr && b.due(slot) == minor_units{};
    for (auto const& part : has_credit || is_free ? change->parts() : ticket_set{}) {
      auto const old = b.slot_of(part.order);
      if (old == book::kNone) {  // it has left memory, but real money would have moved on
        auto const real = b.payments().funding_left(b.order(slot).id);
        if (has_credit && (!real || *real < worth_of_valid_tickets(b, slot))) return true;
      } else if (std::ranges::count(sources, old) == 0) {
        sources.push_back(old);
      }
    }
    if (next == sources.size()) return false;
  }
}

money_kinds money_so_far(book const& b, std::uint32_t slot) {
  auto out = money_kinds{};
  auto const add = [&](bool is_test) { (is_test ? out.has_test : out.has_real) = true; };
  if (auto const row = b.supplement(slot); row.redemptions > 0) add(row.has_test_voucher);
  auto const& own = b.order(slot);
  for (auto i = std::size_t{0}; b.has_offers() && i < own.tickets; ++i) {
    if (auto const& pass = b.offer(b.ticket(own, i))->pass) add(pass->is_test);
  }
  if (auto const* const waiting = b.waitlist().find(slot)) {  // it has no tickets yet
    for (auto const& who : waiting->passengers) {
      auto const pass = who.offer->pass ? b.slot_of(who.offer->pass->pass) : book::kNone;
      if (pass != book::kNone) add(is_test_order(b, pass, order_status::ticketed));
    }
  }
  if (auto const* const change = b.changes().find(slot)) {
    if (auto const old = b.slot_of(change->old_order); old != book::kNone) {
      add(is_test_order(b, old, order_status::ticketed));
    }
  }
  return out;
}

}  // namespace chepiao
