#pragma once

#include <cstdint>
#include <map>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/money.h"

namespace chepiao {

// What an order of a change (改签) stands for.
struct exchange_row {
  order_id old_order;
  std::uint32_t old_slot = ~std::uint32_t{0};  // while it is pending
  std::uint64_t tickets = 0;                   // of the old order, bit by bit
  minor_units credit{};                        // what they are worth
  minor_units fee{};                           // for the change, and on the difference
  bool pending = true;                         // the old tickets are still there

  // What has to be paid for, and what comes back from, new tickets of this price.
  minor_units due(minor_units price) const {
    auto const more = count(price) + count(fee) - count(credit);
    return minor_units{more > 0 ? more : 0};
  }
  minor_units left_over(minor_units price) const {
    auto const less = count(credit) - count(price) - count(fee);
    return minor_units{less > 0 ? less : 0};
  }
};

// Changes of tickets, by the slot of the new order. An old order has at most one pending at a time.
// Part of the fold; used by the writer only.
class exchanges {
 public:
  // CHECKs that neither order has one.
  void add(std::uint32_t order, exchange_row);
  // The old tickets are gone.
  void complete(std::uint32_t order);
  // Nothing came of a pending one. Gives the slot of the old order.
  std::uint32_t abandon(std::uint32_t order);
  void forget(std::uint32_t order) { rows_.erase(order); }

  exchange_row const* find(std::uint32_t order) const;  // null: the order replaces nothing
  // Are tickets of this order about to be changed?
  bool is_changing(std::uint32_t old_order) const { return changing_.contains(old_order); }
  // By which new order.
  std::uint32_t changing_to(std::uint32_t old_order) const { return changing_.at(old_order); }

  // load() into a new one; throws corrupt_bytes.
  void save(byte_writer&) const;
  void load(byte_reader&);

 private:
  std::map<std::uint32_t, exchange_row> rows_;
  std::map<std::uint32_t, std::uint32_t> changing_;  // follows from the rows: old to new
};

}  // namespace chepiao
