#pragma once

#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"

// The rules, one file per command. Each looks at the book and says what would happen; nothing
// changes. The checks of a command stand in the order in which they are reported.

namespace chepiao {

result<outcome> decide(book const&, sale const&, hold_seats const&, instant now);
result<outcome> decide(book const&, sale const&, pay_order const&, instant now);
result<outcome> decide(book const&, sale const&, cancel_order const&, instant now);
result<outcome> decide(book const&, sale const&, begin_payment const&, instant now);
result<outcome> decide(book const&, sale const&, take_payment const&, instant now);
result<outcome> decide(book const&, sale const&, end_payment const&, instant now);
result<outcome> decide(book const&, sale const&, settle_payout const&, instant now);
result<outcome> decide(book const&, sale const&, record_reversal const&, instant now);
result<outcome> decide(book const&, sale const&, change_balance const&, instant now);
result<outcome> decide(book const&, sale const&, refund_tickets const&, instant now);
result<outcome> decide(book const&, sale const&, change_tickets const&, instant now);
result<outcome> decide(book const&, sale const&, change_extras const&, instant now);
result<outcome> decide(book const&, sale const&, order_card const&, instant now);
result<outcome> decide(book const&, sale const&, redeem_voucher const&, instant now);
result<outcome> decide(book const&, sale const&, issue_voucher const&, instant now);
result<outcome> decide(book const&, sale const&, void_voucher const&, instant now);
result<outcome> decide(book const&, sale const&, void_sale const&, instant now);
result<outcome> decide(book const&, sale const&, return_fee const&, instant now);
result<outcome> decide(book const&, sale const&, refund_past_order const&, instant now);
result<outcome> decide(book const&, sale const&, compensate_tickets const&, instant now);
result<outcome> decide(book const&, sale const&, correct_tender const&, instant now);
result<outcome> decide(book const&, sale const&, hold_opening_booking const&, instant now);
result<outcome> decide(book const&, sale const&, hold_opening_pass const&, instant now);
result<outcome> decide(book const&, sale const&, finish_opening const&, instant now);
result<outcome> decide(book const&, sale const&, end_test_order const&, instant now);

// For who had these seats, was let in to their sale, and paid a little late.
result<outcome> hold_again(book const&, sale const&, hold_seats const&, instant now);

// What it would cost; the refusals of the decision.
result<quote_view> quote(book const&, sale const&, hold_seats const&, instant now);
result<quote_view> quote(book const&, sale const&, refund_tickets const&, instant now);
result<quote_view> quote(book const&, sale const&, change_tickets const&, instant now);
result<quote_view> quote(book const&, sale const&, change_extras const&, instant now);
result<quote_view> quote(book const&, sale const&, refund_past_order const&, instant now);
// For many quotes of one booking. Requires an order with tickets, of the account.
class booking_prices;
result<quote_view> quote(book const&, sale const&, refund_tickets const&, booking_prices&);
// Whether these tickets of the order can be reissued with other extras. Refusals: change_pending,
// already_checked_in, too_many_changes.
result<void> check_reissue(book const&, std::uint32_t slot, ticket_mask tickets);

// Waits for seats that are not free: an order that is INIT until its deposit is paid.
result<outcome> decide(book const&, sale const&, join_waitlist const&, instant now);
// Gives seats to whoever is next in line for one of the departures that got some back, else for the
// one that was released, or says that nobody there fits; no events when there is no such departure.
// One request a record: the next looks at what is left. What it costs grows with the kinds of
// requests, not with their number.
result<outcome> decide(book const&, sale const&, serve_waitlist const&, instant now);

// Adds what came into the timetable meanwhile to the wishes of one request that takes that: the
// same stations, class and day of getting on, at no more than its deposit. No events when there is
// none to look at.
result<outcome> decide(book const&, sale const&, widen_waitlist const&, instant now);

// Ends at most `kExpiredPerRecordMax` holds, and orders that wait, whose deadline has come; no
// events when there are none.
constexpr auto kExpiredPerRecordMax = std::size_t{256};
result<outcome> decide(book const&, sale const&, expire_holds const&, instant now);

// Closes departures whose run is over for good and cards whose time is over, and lets orders go of
// which nothing can be asked any more. Some at a time; no events when there are none.
constexpr auto kClosedPerRecordMax = std::size_t{64};
constexpr auto kSettledPerRecordMax = std::size_t{4096};
result<outcome> decide(book const&, sale const&, close_departures const&, instant now);
result<outcome> decide(book const&, sale const&, settle_orders const&, instant now);

// Lets payments go of which nothing was heard for long. Some at a time; no events when there are
// none.
constexpr auto kForgottenPaymentsMax = std::size_t{1024};
result<outcome> decide(book const&, sale const&, forget_payments const&, instant now);

// Writes down how the books stood when the day ended; no events when nothing moved or it has not.
result<outcome> decide(book const&, sale const&, close_day const&, instant now);

// Sales with a waiting room. The last ends one whose time has come; no events when there is none.
result<outcome> decide(book const&, sale const&, open_hall const&, instant now);
result<outcome> decide(book const&, sale const&, close_hall const&, instant now);
result<outcome> decide(book const&, sale const&, end_halls const&, instant now);

// Promo codes; no events when the code is so already.
result<outcome> decide(book const&, sale const&, create_promo_code const&, instant now);
result<outcome> decide(book const&, sale const&, edit_promo_code const&, instant now);
result<outcome> decide(book const&, sale const&, enable_promo_code const&, instant now);

// The operator does not run a departure, or not all of it. Refusals: unknown_departure, departed
// (its run is over), not_served (what is to be run is not a part of what is run),
// already_cancelled, invalid_field, stop_not_reached. A departure that is cancelled on its way is
// shortened to the stop that it has reached.
result<outcome> decide(book const&, sale const&, cancel_departure const&, instant now);
result<outcome> decide(book const&, sale const&, shorten_departure const&, instant now);
// Somebody may board with the ticket, once, from 24 hours before getting on until six hours after
// the run's last arrival: not with yesterday's or tomorrow's ticket for the same train.
// Refusals: unknown_order, unknown_ticket, already_refunded, already_checked_in, change_pending,
// check_in_closed, departure_cancelled, invalid_field (seen in the future).
result<outcome> decide(book const&, sale const&, check_in const&, instant now);
// Refusals: unknown_order, unknown_ticket, already_refunded, check_in_closed.
result<outcome> decide(book const&, sale const&, undo_check_in const&, instant now);
// It runs with other coaches: everybody who can keeps the seat, by its name, or gets another of the
// class. Also unknown_formation, same_formation.
result<outcome> decide(book const&, sale const&, restock_departure const&, instant now);

// Operations on the day. Each sets a state; no events when it is so already.
result<outcome> decide(book const&, sale const&, delay_departure const&, instant now);
result<outcome> decide(book const&, sale const&, set_platform const&, instant now);
result<outcome> decide(book const&, sale const&, block_seats const&, instant now);
result<outcome> decide(book const&, sale const&, set_sales_closed const&, instant now);
result<outcome> decide(book const&, sale const&, report_running const&, instant now);

// No events for departures that have a route, or that the timetable does not know. Refusal:
// invalid_field (too many).
result<outcome> decide(book const&, sale const&, describe_departures const&, instant now);

// Moves or refunds what was sold of departures that are not run, who bought first first: one order
// that is moved, or some that are refunded.
constexpr auto kRefundedPerRecordMax = std::size_t{64};
result<outcome> decide(book const&, sale const&, serve_disruptions const&, instant now);

}  // namespace chepiao
