#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "sales/event/order_tickets.h"

namespace chepiao {

// What an order of a change (改签) stands for.
struct exchange_row {
  order_id old_order;
  std::uint32_t old_slot = ~std::uint32_t{0};  // while it is pending
  ticket_mask tickets{};                   // of the old order
  minor_units credit{};                        // what they are worth
  minor_units fee{};                           // for the change, and on the difference
  bool pending = true;                         // the old tickets are still there
  ticket_set others{};                         // as in exchange, like the next
  ticket_set rebooks{};

  ticket_set parts() const { return ticket_set_of({old_order, tickets}, others); }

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
  void forget(std::uint32_t order);

  exchange_row const* find(std::uint32_t order) const;  // null: the order replaces nothing
  // Are tickets of this order about to be changed?
  bool is_changing(order_id old_order) const { return changing_.contains(old_order); }
  // By which new order.
  std::uint32_t changing_to(order_id old_order) const { return changing_.at(old_order); }
  // Which of them, bit by bit.
  ticket_mask changing_tickets(order_id old_order) const;
  // The orders whose `old_order` this is, whatever became of them.
  std::vector<std::uint32_t> changes_of(order_id old_order) const;

  // load() into a new one; throws corrupt_bytes.
  void save(byte_writer&, mask_width) const;
  void load(byte_reader&, mask_width);
  // `others` and `rebooks`, which snapshots have from version 11 on. Loaded after load(); gives the
  // orders that have some.
  bool has_journey_changes() const;
  void save_journey_changes(byte_writer&, mask_width) const;
  std::vector<std::uint32_t> load_journey_changes(byte_reader&, mask_width);

 private:
  std::map<std::uint32_t, exchange_row> rows_;
  // These follow from the rows: old order to new.
  std::map<order_id, std::uint32_t> changing_;
  std::set<std::pair<order_id, std::uint32_t>> changes_;
};

}  // namespace chepiao
