#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sales/offer/ticket_price.h"

// The parts of a price that depend on one ticket alone: its fare, its pass and its extras.

namespace chepiao {

inline constexpr auto kTicketPriceMax = minor_units{(std::int64_t{1} << 40U) - 1};

fare_question fare_question_of(point_of_sale const&,
                               offered_leg const&,
                               stretch,
                               passenger_ref const&);

// What the passenger's type pays on a part of the leg, or on a lap nothing. Without a berth it is
// that of the dearest. Refusal: no_fare, also where it is more than a ticket may cost.
result<fare_answer> standard_fare(point_of_sale const&,
                                  offered_leg const&,
                                  stretch,
                                  passenger_ref const&,
                                  std::optional<seat_position> berth = std::nullopt,
                                  leg_field = {});

bool is_berth(seat_position);

// The fare of this code, or the default one for none. Null if there is no such fare.
product const* find_fare(product_book const&, std::string_view code);
// All conditions but its capacity. An empty `passenger_type` is any.
bool is_offered_on(point_of_sale const&,
                   product const&,
                   offered_leg const&,
                   std::string_view passenger_type);
product_ride ride_of(timetable const&, offered_leg const&);

// What the fare makes of a standard fare. Its fixed amount is charged once for a leg.
minor_units fare_price(tariff const&, product const&, minor_units standard, bool begins_leg = true);
// What a list of prices shows: one adult's ticket at the default fare. Nothing without a fare.
std::optional<minor_units> adult_price(point_of_sale const&, offered_leg const&);
// Gives the ticket this fare, whatever its conditions.
void charge_fare(point_of_sale const&, product const&, ticket_price&);

// The part of the leg that the pass is valid for.
std::optional<stretch> part_covered(timetable const&, card_terms const&, offered_leg const&);
// The pass pays for `covered`, and the ticket's fare for the rest of the leg. Requires that the
// ticket has a fare. False, and nothing changes, if the rest alone would cost as much.
bool charge_pass(point_of_sale const&, usable_pass const&, stretch covered, ticket_price&);

// The next unit of an extra, for a ticket that has `units` of it and `all_units` of any. Null for
// the choice of a seat, which is not asked for this way. Refusals: unknown_product,
// product_not_offered, too_many_extras.
struct extra_count {
  std::size_t units = 0;
  std::size_t all_units = 0;
};
result<product const*> find_extra(point_of_sale const&,
                                  ticket_price const&,
                                  std::string_view code,
                                  extra_count);
// Null where the choice of a seat is free.
product const* find_seat_fee(point_of_sale const&, ticket_price const&);
minor_units extra_price(tariff const&, product const&, ticket_price const&);

}  // namespace chepiao
