#pragma once

#include <type_traits>

#include "sales/command/command.h"
#include "sales/event/event.h"

// The commands and events that never occur on the fixed railway. sim/money covers real providers
// and waiting rooms, and sim/catalog covers catalog versions and operations on the day, and
// sim/products covers extras, cards, vouchers and promo codes.
// Refunds of orders that have left the engine need the order store, and are in the walk.
// So do corrections of tenders, and compensation. Imports are in test/drill/moving-in.mjs.
// Undoing a check-in is in no simulator, but in test/scenario/on_board.txt.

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
                                         end_halls,
                                         undo_check_in,
                                         delay_departure,
                                         set_platform,
                                         block_seats,
                                         set_sales_closed,
                                         report_running,
                                         activate_catalog,
                                         describe_departures,
                                         create_promo_code,
                                         edit_promo_code,
                                         enable_promo_code,
                                         order_card,
                                         redeem_voucher,
                                         issue_voucher,
                                         void_voucher,
                                         change_extras,
 void_sale,
 return_fee,
                                         refund_past_order,
                                         compensate_tickets,
                                         correct_tender,
                                         hold_opening_booking,
                                         hold_opening_pass,
                                         finish_opening,
                                         end_test_order,
                                         follow_catalog>;
template <typename Event>
constexpr auto kHappensElsewhere = kOneOf<Event,
                                          payment_begun,
                                          payment_received,
                                          payment_ended,
                                          payout_settled,
                                          reversal_recorded,
                                          payments_forgotten,
                                          payments_archived,
                                          payment_restored,
                                          balance_changed,
                                          hall_opened,
                                          hall_closed,
                                          catalog_activated,
                                          catalog_followed,
                                          departure_described,
                                          departure_revised,
                                          departure_status_set,
                                          seats_blocked,
                                          check_in_undone,
                                          card_ordered,
                                          card_issued,
                                          card_refunded,
                                          card_closed,
                                          voucher_redeemed,
                                          voucher_adjusted,
                                          discount_returned,
 sale_voided,
 fee_returned,
                                          order_recalled,
                                          tickets_compensated,
                                          tender_corrected,
                                          promo_code_defined>;

}  // namespace chepiao::sim
