#include <algorithm>

#include "sales/booking/snapshot/snapshot_fields.h"
#include "sales/booking/state/book.h"

// The part of a snapshot from version 14 on: uncollected discounts, and the waitlist's tickets.

namespace chepiao {
namespace {

constexpr auto kEndOfPriceLists = ~std::uint32_t{0};

// Calls visit(tickets, prices) for each list of the request.
void visit_price_lists(auto& row, auto const& visit) {
  for (auto& wish : row.wishes) {
    visit(wish.tickets, wish.prices);
    for (auto& berth : wish.berths) {
      visit(berth.tickets, berth.prices);
    }
  }
}

bool has_waiting_tickets(waiting_row const& row) {
  return std::ranges::any_of(row.wishes, [](auto const& wish) { return !wish.tickets.empty(); });
}

}  // namespace

bool book::has_price_list_state() const {
  auto found = std::ranges::any_of(
      supplements_, [](auto const& entry) { return entry.second.uncollected != minor_units{}; });
  waiting_.visit_rows(
      [&](std::uint32_t, waiting_row const& row) { found = found || has_waiting_tickets(row); });
  return found;
}

void book::save_price_lists(byte_writer& out) const {
  for (auto const& [slot, row] : supplements_) {
    out.put(count(row.uncollected));
  }
  waiting_.visit_rows([&](std::uint32_t order, waiting_row const& row) {
    if (!has_waiting_tickets(row)) return;
    out.put(order);
    visit_price_lists(row, [&](std::vector<waiting_ticket> const& tickets, auto const&) {
      out.put(static_cast<std::uint8_t>(tickets.size()));
      for (auto const& each : tickets) {
        out.put(each.rules);
        out.put_blob(encode_offer(each.offer));
      }
    });
  });
  out.put(kEndOfPriceLists);
}

void book::load_price_lists(byte_reader& in) {
  for (auto& [slot, row] : supplements_) {
    auto const amount = in.get<std::int64_t>();
    require_intact(amount >= -kReversalAmountMax && amount <= kReversalAmountMax,
                   "booking: an amount out of range");
    row.uncollected = minor_units{amount};
  }
  waiting_.load_tickets(in);
}

void waiting_orders::load_tickets(byte_reader& in) {
  for (auto order = in.get<std::uint32_t>(); order != kEndOfPriceLists;
       order = in.get<std::uint32_t>()) {
    auto const found = rows_.find(order);
    require_intact(found != rows_.end(), "waitlist: tickets of no order");
    visit_price_lists(found->second, [&](std::vector<waiting_ticket>& tickets, auto const& prices) {
      tickets.resize(in.get<std::uint8_t>());
      require_intact(tickets.empty() || tickets.size() == prices.size(),
                     "waitlist: not one ticket for each price");
      for (auto& each : tickets) {
        each.rules = rule_set_id{in.get<std::uint16_t>()};
        each.offer = decode_offer(in.get_blob());
      }
    });
  }
}

}  // namespace chepiao
