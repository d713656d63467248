#pragma once

#include <vector>

#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"
#include "sales/offer/party.h"

namespace chepiao {

struct checked_wish {
  leg_place place;
  waiting_wish wish;  // at the prices of this moment
  std::optional<refusal> promo_refusal{};
};

// Could the party wait for it? Where its promo code does not apply, `promo_refusal` says why and
// the prices are without it. Refusals: those of check_leg and price_party, invalid_field (cut_off),
// waitlist_closed, too_many_passengers (more than the class has seats), student_trips_used_up,
// no_fare.
result<checked_wish> check_wish(book const&,
                                point_of_sale const&,
                                wish_request const&,
                                buying_party,
                                product const& fare,
                                waiting_limit until,
                                leg_field);

// What the whole party pays, on the dearest berths.
minor_units price_of_party(waiting_wish const&);

// What a request records of a passenger, and the passenger that it stands for.
waiting_passenger waiting_passenger_of(selling_rules const&,
                                       passenger_ref const&,
                                       product const& fare);
passenger_ref waiting_member(waiting_passenger const&);

}  // namespace chepiao
