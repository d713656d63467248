#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "catalog/fare/after_sale.h"

// A new ticket's refund and change rules as a timeline, for display before it is bought. The
// timeline is made by calling the engine's fee functions at every moment where their result can
// change, so the two cannot disagree.

namespace chepiao {

struct change_fee_rate {
  std::int32_t percent = 0;
  fee_base base{};
  friend bool operator==(change_fee_rate const&, change_fee_rate const&) = default;
};

// A period starts where the one before it ends. An empty optional means "not allowed".
struct refund_period {
  instant until;  // inclusive
  std::int32_t percent = 0;
};

struct change_period {
  instant until;                             // inclusive
  std::optional<change_fee_rate> not_later;  // to a train on the travel day or earlier
  std::optional<change_fee_rate> later;
};

struct after_sale_periods {
  // From `now` on. Nothing is allowed after the last period.
  std::vector<refund_period> refunds;
  std::vector<change_period> changes;
  std::optional<instant> destination_until;  // the last moment to change the destination
};

after_sale_periods periods_of(after_sale_rules const&, ticket_terms const&, instant now);

enum class after_sale_cost : std::uint8_t { free, fee, impossible };

// What a refund, and the cheaper of the two kinds of change, cost at one moment.
struct after_sale_summary {
  after_sale_cost refund{};
  after_sale_cost change{};
  instant until = instant::max();  // inclusive: it is the same at least until then
  // It also holds for a ticket that departs up to this much later on the same day.
  milliseconds later_max = milliseconds::max();
};

after_sale_summary summary_of(after_sale_rules const&, ticket_terms const&, instant now);

}  // namespace chepiao
