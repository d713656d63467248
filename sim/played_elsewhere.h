#pragma once

#include <type_traits>

#include "sales/command/command.h"
#include "sales/event/event.h"

// Money of real providers and waiting rooms: nobody asks for them in a seed, and nothing of them
// may happen there. sim/money plays them.

namespace chepiao::sim {

template <typename Body, typename... Others>
constexpr auto kOneOf = (std::is_same_v<Body, Others> || ...);
template <typename Body>
constexpr auto kPlayedElsewhere = kOneOf<Body,
                                         begin_payment,
                                         take_payment,
                                         end_payment,
                                         settle_payout,
                                         record_reversal,
                                         change_balance,
                                         open_hall,
                                         close_hall,
                                         forget_payments,
                                         end_halls>;
template <typename Event>
constexpr auto kHappensElsewhere = kOneOf<Event,
                                          payment_begun,
                                          payment_received,
                                          payment_ended,
                                          payout_settled,
                                          reversal_recorded,
                                          payments_forgotten,
                                          balance_changed,
                                          hall_opened,
                                          hall_closed>;

}  // namespace chepiao::sim
