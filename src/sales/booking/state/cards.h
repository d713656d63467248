#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "platform/base/bytes.h"
#include "sales/event/card.h"
#include "sales/event/ticket_offer.h"

namespace chepiao {

struct card_row {
  card_terms terms;
  account_id account{};
  bool is_open = false;  // issued, and neither refunded nor closed
  // Of a pass, by the tickets that are held, sold or travelled. A pending change counts twice.
  std::uint32_t rides_used = 0;
  minor_units fares_used{};
};

// The passes and gift cards of the orders in memory, by order slot. Part of the fold.
class cards {
 public:
  card_row const* find(std::uint32_t order) const;  // null: the order has no card
  std::vector<std::uint32_t> open_of(account_id) const;
  bool has_open() const { return !closings_.empty(); }
  std::optional<instant> next_closing() const;
  std::vector<std::uint32_t> closing_by(instant, std::size_t max) const;
  bool empty() const { return rows_.empty(); }

  // --- the fold
  void add(std::uint32_t order, account_id, card_terms);
  void open(std::uint32_t order);
  void close(std::uint32_t order);
  // A ticket begins (1) or ceases (-1) to use the pass. Ignores an order without a card.
  void count_use(std::uint32_t order, pass_use const&, int step);
  void forget(std::uint32_t order) { rows_.erase(order); }

  // load() into a new one gives the orders that have a card; throws corrupt_bytes.
  void save(byte_writer&) const;
  std::vector<std::uint32_t> load(byte_reader&);

 private:
  std::map<std::uint32_t, card_row> rows_;
  // These follow from the open rows.
  std::set<std::pair<instant, std::uint32_t>> closings_;
  std::set<std::pair<account_id, std::uint32_t>> by_account_;
};

}  // namespace chepiao
