#pragma once

#include <cstdint>
#include <optional>

#include "platform/base/instant.h"
#include "platform/base/refusal.h"
#include "platform/base/service_day.h"

// What it costs to give a ticket back or to change it, worked out by hand for the two sets of rules
// of this railway (kRules): no code of the product's.

namespace chepiao::sim {

// Another set is for sales from the second day on.
extern char const* const kRules;

struct plain_ticket {
  std::int64_t price = 0;
  service_day sold;
  instant departs{};
  std::uint32_t from = 0;  // stations, each with a number of its own
  std::uint32_t to = 0;
  std::uint8_t marks = 0;  // 1 changed, 2 from nearby to far off, 4 into the festival
  instant free_until{};    // before then it is refunded or changed without a fee
};

std::uint16_t rules_sold_on(service_day);

// Nothing: it cannot be given back.
std::optional<std::int64_t> plain_refund_fee(plain_ticket const&, instant now);

struct plain_change {
  std::optional<refusal_id> refused;
  std::int64_t fee = 0;
  std::int64_t difference_fee = 0;
  std::uint8_t marks = 0;  // of the new ticket
};
plain_change change_cost_of(plain_ticket const& old, plain_ticket const& fresh, instant now);

}  // namespace chepiao::sim
