#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <tuple>

#include "sales/event/record.h"
#include "sales/verify/findings.h"

namespace chepiao {

// Audit of refunds of orders that have left the engine: each gives back at most what its order has
// kept, and no later one finds more there. What an order had at its first recall is taken on trust.
class recall_check {
 public:
  // A tickets_refunded, card_refunded or fee_returned.
  struct refund {
    order_id order;
    std::int64_t amount = 0;
    std::int64_t fee = 0;  // negative for fees that go back
    ticket_mask tickets{};
    refund_route route{};
    voucher_id credit{};
  };

  // Corrections of tenders are counted with the recalls.
  void numbered(std::uint64_t number, order_id, findings&);
  void recalled(order_recalled const&, findings&);
  void refunded(order_recalled const&, refund const&, findings&);

  static auto members(auto& self) {
    auto& [orders, last_number] = self;
    return std::tie(orders, last_number);
  }

 private:
  struct remainder {
    ticket_mask gone{};
    std::int64_t fares = 0;
    std::int64_t fees = 0;
  };

  std::map<order_id, remainder> orders_;
  std::uint64_t last_number_ = 0;
};

// Nothing for an event of another kind.
std::optional<recall_check::refund> as_refund(event const&);

}  // namespace chepiao
