#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "platform/base/money.h"
#include "sales/event/ticket_mask.h"

namespace chepiao {

// An amount for one ticket of an order.
struct ticket_amount {
  std::uint8_t ticket = 0;  // index
  minor_units amount{};
  friend bool operator==(ticket_amount const&, ticket_amount const&) = default;
};

// At most one for each ticket.
using ticket_amounts = std::vector<ticket_amount>;

inline minor_units amount_for(std::span<ticket_amount const> all, std::size_t ticket) {
  auto const found = std::ranges::find(all, ticket, &ticket_amount::ticket);
  return found == all.end() ? minor_units{} : found->amount;
}

inline minor_units total_amount(std::span<ticket_amount const> all) {
  auto sum = minor_units{};
  for (auto const& each : all) {
    sum += each.amount;
  }
  return sum;
}

inline ticket_mask listed_tickets(std::span<ticket_amount const> all) {
  auto mask = ticket_mask{};
  for (auto const& each : all) {
    mask.add(each.ticket);
  }
  return mask;
}

inline void add_amounts_to(ticket_amounts& sums, std::span<ticket_amount const> more) {
  for (auto const& each : more) {
    auto const known = std::ranges::find(sums, each.ticket, &ticket_amount::ticket);
    (known != sums.end() ? *known : sums.emplace_back(ticket_amount{each.ticket})).amount +=
        each.amount;
  }
}

}  // namespace chepiao
