#pragma once

#include <vector>

#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/book.h"
#include "sales/booking/check_leg.h"
#include "sales/booking/sale.h"
#include "sales/command/command.h"

namespace chepiao {

struct checked_wish {
  leg_place place;
  waiting_wish wish;  // at the prices of this moment
};

// Could somebody wait for it? Refusals: those of check_leg, invalid_field (cut_off),
// waitlist_closed, too_many_passengers (more than the class has seats), student_trips_used_up,
// no_fare.
result<checked_wish> check_wish(book const&,
                                sale const&,
                                wish_request const&,
                                std::vector<passenger_ref> const&,
                                product const& fare,
                                waiting_limit until,
                                instant now,
                                leg_field);

// What the whole party pays, on the dearest berths.
minor_units price_of_party(waiting_wish const&);

// Takes the code's discount off the wish's prices. Refusals: those of discount_on.
result<void> apply_promo(promo_terms const&, currency, waiting_wish&);

}  // namespace chepiao
