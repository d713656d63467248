#pragma once

#include <optional>
#include <vector>

#include "sales/offer/ticket_price.h"

// The extras that a channel lists for a ride.

namespace chepiao {

struct extra_offer {
  product const* extra = nullptr;
  minor_units price{};
  std::optional<int> left{};  // none: it has no limit
};

// For a ticket on the whole leg that has this standard fare.
std::vector<extra_offer> extra_offers(point_of_sale const&, offered_leg const&, fare_answer const&);

}  // namespace chepiao
