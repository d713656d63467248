#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "platform/base/result.h"
#include "sales/booking/book.h"

// The discounts that tickets lose when a part of their return, group or journey is given up. They
// keep their prices, so the loss is reclaimed as a fee, and returned if they are refunded too.

namespace chepiao {

using bundle_key = std::pair<discount_kind, std::uint16_t>;

// The sums over some tickets of one bundle.
struct bundle_state {
  std::set<std::uint8_t> parts;
  std::uint8_t parts_min = 0;
  minor_units amount{};
  minor_units unused{};

  bool is_whole() const { return parts.size() >= parts_min && !parts.empty(); }
};
using bundle_states = std::map<bundle_key, bundle_state>;

void add_bundles(bundle_states&, ticket_offer const&);

// `slot` is any order of the booking, here and below.
bundle_states bundles_of_booking(book const&, std::uint32_t slot);
minor_units reclaimed_discounts(book const&, std::uint32_t slot);

struct bundle_removal {
  ticket_set const& removed;
  ticket_set const& excused;  // those of them that a disruption or a waiver has made free
  std::span<held_ticket const> added = {};
};

// What the other tickets lose of their discounts, and has not been reclaimed yet. Refusal:
// change_pending, if that depends on a change that awaits payment.
result<minor_units> discounts_to_reclaim(book const&, std::uint32_t slot, bundle_removal const&);

// What has been reclaimed beyond that, from the orders that have it.
std::vector<discount_returned> discounts_to_return(book const&,
                                                   std::uint32_t slot,
                                                   bundle_removal const&,
                                                   refund_cause);

}  // namespace chepiao
