#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/command/test_money.h"
#include "sales/event/record.h"
#include "sales/inventory/seat_wish.h"

// What may be asked of the engine. Shapes are checked by the caller (api); rules are decided by
// booking.

namespace chepiao {

struct catalog_snapshot;  // sales/live_catalog

// The stations that a pair of stop indices meant to the caller. The catalog may change while a
// command is on its way, so the engine finds the stops again if the stations are not there.
struct station_pair {
  station_id from{};
  station_id to{};
};

// A stop, likewise: the one with this index if it is at the station, else the first that is.
struct stop_ref {
  station_id station{};
  stop_index index{};
};

// A seat by its printed name.
struct named_seat {
  std::string coach;  // "05"
  std::string label;  // "12F"
};

// Whether a place to stand will do.
enum class standing_choice : std::uint8_t {
  never,
  if_no_seat,  // for whom there is no seat
  only,
};

struct leg_request {
  departure_id departure;
  stop_index from{};
  stop_index to{};
  place_class_id place_class{};
  // Empty: any seats; otherwise one for each passenger with a place of their own, in order.
  std::vector<named_seat> seats;
  seat_wish wish{};  // beside named seats it says nothing
  standing_choice standing{};
  // Where no seats are free all the way, they may be changed on the way: in at most so many parts.
  std::uint8_t relay_parts_max = 1;
  std::optional<station_pair> stations{};
  // The code of a fare. Empty: the default one; in a change, each ticket's own if it is to be had.
  std::string product{};
};

struct extra_request {
  std::string code;
  std::uint8_t quantity = 1;
  std::uint64_t legs = ~std::uint64_t{0};  // bit i: on leg i
  friend bool operator==(extra_request const&, extra_request const&) = default;
};

struct passenger_ref {
  passenger_id passenger{};
  document_hash document{};
  passenger_type type{};
  // A small child that takes no place of its own; whether it is small enough the caller knows.
  bool on_lap = false;
  std::string category{};  // the code of one of the operator's types; it replaces `type`
  std::vector<extra_request> extras{};
  std::optional<order_id> pass{};  // pays for the legs that it is valid for
  bool accepts_test_pass = true;   // one that was bought without real money
};

// What a quote told: it is done at this cost and until this time, or not at all.
struct quoted_cost {
  minor_units to_pay{};
  minor_units to_return{};
  minor_units fee{};
  instant valid_until{};
};

// A promo code that a buyer wants to use.
struct promo_claim {
  std::string code;       // normalized
  bool by_guest = false;  // a guest has a new account each time, so no limit per account would hold
};

// Reserve seats for all passengers on all legs, or none at all. The caller draws the new order's
// id.
struct hold_seats {
  order_id order;
  account_id account{};
  std::vector<leg_request> legs;  // in order of travel
  std::vector<passenger_ref> passengers;
  sales_channel channel{};
  // Of the same account: the order of an adult whom children without one travel with.
  std::optional<order_id> accompanies{};
  std::optional<quoted_cost> quoted{};
  // Where the sale has a waiting room: signed and in time, as the caller has seen.
  std::optional<hall_admission> admitted{};
  // Of the same account: an order on the waitlist that ends as this one begins. Refused where its
  // deposit is paid (not_cancellable) or on its way (payment_pending).
  std::optional<order_id> instead_of{};
  std::optional<promo_claim> promo{};
  // Of a quote: makes every check of a hold. For staff only, since it reveals who has tickets.
  bool is_dry_run = false;
  // Sold by the crew, who may still be at a stop after its time.
  bool on_board = false;
  // With on_board: the crew has admitted them already, and may report it until the run is closed.
  bool has_boarded = false;
  std::uint32_t accepted_terms = 0;  // the version of the shop's terms; 0: none
};

// Until when a request may get its seats.
struct waiting_limit {
  seconds before{6 * 3600};  // getting on
  instant moment{};          // instead of `before`, unless it is 1970
};

struct wish_request {
  departure_id departure;
  stop_index from{};
  stop_index to{};
  place_class_id place_class{};
  bool standing = false;  // a standing place will do where no seat is left
  std::optional<station_pair> stations{};
};

// Wait for seats for all passengers on one of the wished stretches (候补). The caller draws the new
// order's id.
struct join_waitlist {
  order_id order;
  account_id account{};
  std::vector<wish_request> wishes;  // best liked first
  std::vector<passenger_ref> passengers;
  waiting_limit until{};
  bool added_trains = false;  // those that come into the timetable later will do, too (新增列车)
  std::optional<hall_admission> admitted{};  // as in hold_seats
  std::string product{};                     // a fare without a contingent; empty: the default one
  std::optional<promo_claim> promo{};
  std::uint32_t accepted_terms = 0;  // as in hold_seats
};

// Buy a pass or a gift card. The caller draws the new order's id. Refusals: unknown_product,
// product_not_offered, invalid_field (holder, first_day), and those of an account's limits.
struct order_card {
  order_id order;
  account_id account{};
  std::string product;
  std::optional<passenger_ref> holder{};   // of a pass
  std::optional<service_day> first_day{};  // of a pass; none: today
  sales_channel channel{};
  std::optional<minor_units> expected_price{};  // refused as quote_outdated if it is another
  std::uint32_t accepted_terms = 0;             // as in hold_seats
};

// A ticket that the operator's former system has sold.
struct opening_ticket {
  departure_id departure;
  stop_index from{};
  stop_index to{};
  station_pair stations{};
  place_class_id place_class{};
  named_seat seat{};
  bool takes_any_seat = false;  // if `seat` is empty or not free
  std::uint8_t leg = 0;
  passenger_ref passenger{};
  std::string product{};  // as in leg_request
  minor_units price{};
};

// An import holds all its orders, and then finishes each. No limit on buyers applies to them. The
// caller draws their ids.
struct hold_opening_booking {
  order_id order;
  account_id account{};
  std::vector<opening_ticket> tickets;  // by leg, each with the same passengers
};
// The terms are what is left of the pass.
struct hold_opening_pass {
  order_id order;
  account_id account{};
  std::string product;
  passenger_ref holder{};
  service_day first_day{};
  service_day last_day{};
  std::uint16_t rides = 0;  // 0: any number
  minor_units value{};
};
// Confirms such a hold as an opening balance, or releases it. Refusals: those of pay_order.
struct finish_opening {
  order_id order;
  bool confirms = false;
  account_id staff{};
  bool notifies = false;  // the buyer gets an email
};

// Pay as much of an unpaid order as the voucher has. The caller draws the payment's id. Refusals:
// unknown_voucher, voucher_not_applicable, voucher_blocked, test_purchase, and those of pay_order.
struct redeem_voucher {
  order_id order;
  account_id account{};
  voucher_id voucher{};
  payment_id payment{};
  account_id staff{};  // at a counter; then the account is not looked at
};

// Staff give a voucher as goodwill. Repeating it changes nothing while the voucher has a balance.
struct issue_voucher {
  voucher_id voucher{};
  minor_units amount{};  // of the operator's currency
  account_id staff{};
  bool is_opening = false;  // as in voucher_adjusted
};
// Writes off the balance and ends the code for good. Refusal: unknown_voucher, if that is done.
struct void_voucher {
  voucher_id voucher{};
  account_id staff{};
};

// Pay all that is due with money that is there: in the sandbox, from the account's balance, or to
// staff at a counter.
struct pay_order {
  order_id order;
  account_id account{};
  payment_method method{};
  payment_id payment{};  // drawn by the caller; without meaning in the sandbox
  account_id staff{};    // at a counter; then the account is not looked at
  // At a counter; empty: cash. Refused as tenders_mismatch unless they add up to what is due.
  std::vector<tender_share> tenders{};
};

// The buyer goes to a payment provider. The caller draws the payment's id.
struct begin_payment {
  order_id order;
  account_id account{};
  payment_method method{};
  payment_id payment;
  minor_units minimum{};  // that the provider charges; what is beyond the amount due goes back
};

// An archived payment as the read model has it, for a command that the engine refused without it.
// The engine ignores it if the payment is in memory, and refuses it as `overloaded` if it has
// archived payments since, because the copy may then be outdated.
struct archive_entry {
  std::uint64_t number = 0;  // of the last payments_archived that the read model had folded
  archived_payment what;
  voucher_id voucher{};  // the gift card or credit of the booking that it paid for
};

// The provider has the money. Tickets follow; if it came too late the same seats again, if they are
// to be had, else it is due back. Told again nothing new happens. Refusals: unknown_payment,
// payment_mismatch, hold_expired (the hold ends at this moment: to be told again at once).
struct take_payment {
  payment_id payment;
  minor_units amount{};
  currency money;
  std::string reference;  // the provider's number of it, at most 64 bytes
  bool is_test = false;   // in the provider's test mode
  std::shared_ptr<archive_entry const> archived{};
  bool goes_back = false;  // the engine says so; whoever asks leaves it
};

// The provider says that nothing was paid and nothing will be.
struct end_payment {
  payment_id payment;
};

// What was due back is back. Refusals: unknown_payout; payment_mismatch for a refund that failed.
struct settle_payout {
  payment_id payment;
  std::uint16_t number = 0;     // 1, 2 ... of the payment
  std::string reference;        // the provider's number of it, at most 64 bytes
  account_id staff{};           // who did it by hand
  minor_units covered{};        // the part that the buyer already had from reversals
  bool is_repeat_only = false;  // refused as unknown_payout unless it is settled already
  std::shared_ptr<archive_entry const> archived{};
};

// A provider reports a reversal. A repeated or outdated report changes nothing. Refusals:
// unknown_payment, unknown_payout, payment_mismatch, invalid_field.
struct record_reversal {
  payment_method method{};
  std::string payment_reference;  // the provider's id of the payment
  currency money;
  reversal what;
  std::shared_ptr<archive_entry const> archived{};
  // The voucher of the payment's booking as the order store has it, 0 if there is none. Without
  // it, a payment that has outlived its order is refused as unknown_payment, with the order's id.
  std::optional<voucher_id> stored_voucher{};
  // Only the order store knows which payouts Alipay or WeChat Pay has sent, and so which were paid
  // by hand. Without them, a payment with settled payouts is refused as unknown_payment.
  std::optional<payment_id> payment{};
  std::optional<std::vector<std::uint16_t>> sent_payouts{};
};

// Staff pays something in for an account, or out. Refusal: insufficient_balance.
struct change_balance {
  account_id account{};
  minor_units amount{};  // of the operator's currency; less than nothing: out
  account_id staff{};
};
constexpr auto kBalanceChangeMax = std::int64_t{100'000'000'000};

struct cancel_order {
  order_id order;
  account_id account{};
};

// Staff gives money back without a fee, whosever the order is and whatever its rules say.
struct fee_waiver {
  account_id staff{};
  waiver_reason reason = waiver_reason::other;
  // Of a refund: the part of the price that goes back; none: all. Nothing voids a pass. Refusal:
  // refund_exceeds_payment.
  std::optional<minor_units> amount{};
};

// Also refunds a card, if the order has one and no ticket is named.
struct refund_tickets {
  order_id order;
  account_id account{};               // whose order it is
  std::vector<std::uint8_t> tickets;  // indices; empty: all that are left
  std::optional<quoted_cost> quoted{};
  std::optional<fee_waiver> waived{};  // then the account is not looked at
  // Instead of `tickets`: of any orders of that order's booking, all or none. The answer and the
  // quote then name the order of the first.
  std::vector<ticket_id> booking_tickets{};
  bool as_credit = false;  // the money goes to the booking's voucher
};

// Undo a sale of which nothing was used, refunded or changed. Everything goes back at once, without
// a fee. The caller checks whose sale it is. Refusals: void_too_late, not_voidable.
struct void_sale {
  order_id order;
  account_id staff{};
  instant until{};
  bool undoes_check_ins = false;  // for a sale on board, which is checked in at once
};

// Give back fees that the order has kept. Refusal: fee_not_returnable.
struct return_fee {
  order_id order;
  std::optional<minor_units> amount{};  // none: all that is left of them
  fee_waiver waived{};
};

// Money of a booking that can still go back where it came from.
struct refund_source {
  refund_part left;
  instant paid_at{};
};

// An order that has left the engine, as the read model has it. The engine refuses it as
// `overloaded` unless `facts.number` is its next one, because the copy may then be outdated.
struct past_order {
  order_recalled facts;
  std::vector<order_id> booking;  // its orders that were paid, the first first
  bool is_test = false;
  std::vector<refund_source> sources{};  // without those of providers
  // Providers' payments, which may include some of other bookings, and their archived copies.
  std::vector<payment_id> payments{};
  std::vector<archive_entry> archived{};
  ticket_amounts compensated{};
};

// Staff refund tickets, a pass or fees of such an order. Refusals: not_refundable, unknown_ticket,
// fee_not_returnable, refund_exceeds_payment, credit_not_available, payment_not_refundable.
struct refund_past_order {
  std::shared_ptr<past_order const> past;
  fee_waiver waived{};
  std::vector<std::uint8_t> tickets{};  // indices; empty: all that are left
  bool of_fees = false;                 // instead of tickets
  bool as_credit = false;
};

// Compensation for tickets of one order. They are all rides on a pass, which get credit, or none
// is.
struct compensation_claim {
  order_id order;
  ticket_amounts totals;  // what each ticket is to have got in all; the difference is paid
  seconds delay{};
  std::shared_ptr<past_order const> past{};  // used if the order has left the engine
};

// Pays all claims or none. No two are of one booking. Refusals: unknown_order (`past` is needed),
// unknown_ticket, already_refunded, change_pending, already_compensated, refund_exceeds_payment,
// invalid_field, and those of refund_past_order.
struct compensate_tickets {
  static constexpr auto kClaimsMax = std::size_t{32};
  std::vector<compensation_claim> claims;
  account_id staff{};
};

// Staff correct the tender of an order's counter payments. Refusals: tender_not_held, refund_due,
// unknown_order if the order has left the engine and `held` is missing, and `overloaded` unless
// the correction's number is the next one.
struct correct_tender {
  tender_corrected correction;        // without payments; its amount is what the order has recorded
  std::optional<minor_units> held{};  // what the stored booking still holds of the wrong tender
};

// Give tickets back for others on another journey (改签), the same passengers. Where
// that costs nothing more it is done at once; else the new order waits for its payment, and the old
// tickets stay until then. The caller draws the new order's id.
struct change_tickets {
  order_id order;  // the old one
  account_id account{};
  std::vector<std::uint8_t> tickets;  // indices; empty: all that are left
  order_id new_order;
  leg_request leg;
  std::optional<quoted_cost> quoted{};
  std::optional<hall_admission> admitted{};  // as in hold_seats
  // Instead of `tickets`: of any orders of that order's booking. For each passenger they are
  // consecutive legs of one journey, which may be lost ones. Named seats go to the passengers in
  // the order of their first tickets here. Refusals then name a leg as "legs[0]".
  std::vector<ticket_id> booking_tickets{};
  std::vector<leg_request> onward{};          // the new legs after `leg`
  std::vector<std::string> without_extras{};  // codes of extras that do not come along
  sales_channel channel{};
};

// Give tickets other extras. It is a change that keeps the seats, the fares and their terms, and
// has no fee; a removed extra is refunded as its ticket would be. The caller draws the new order's
// id.
struct change_extras {
  struct of_ticket {
    std::uint8_t ticket = 0;            // index
    std::vector<extra_request> extras;  // all that it is to have, except the choice of its seat
  };
  order_id order;  // the old one
  account_id account{};
  order_id new_order;
  std::vector<of_ticket> tickets;
  sales_channel channel{};
  std::optional<quoted_cost> quoted{};
  bool part_of_journey = false;  // what travels along may be added to some legs of a journey only
  // Joins the one adult of `tickets` on the lap, free of charge. The extras then stay as they are.
  std::optional<passenger_ref> infant{};
};

// Somebody stands at a gate with a ticket.
struct check_in {
  order_id order;
  std::uint8_t ticket = 0;  // index
  account_id staff{};       // whose gate
  instant seen_at{};        // by the gate; 1970: now
};

// Makes a ticket unused again. One that is not checked in stays as it is.
struct undo_check_in {
  order_id order;
  std::uint8_t ticket = 0;  // index
  account_id staff{};
};

// What the operator does with a departure; asked without an identity: asking twice is refused.
// Passengers are moved to the replacements, the first that takes them, or refunded. With
// `keeps_tickets`, and always for those who are under way, they choose for themselves instead; a
// repeat with replacements then moves those who have not chosen yet.
struct cancel_departure {
  departure_id departure;
  std::vector<departure_id> replacements;  // at most kReplacementsMax
  bool keeps_tickets = false;
  std::optional<stop_ref> at{};    // the last stop that it has reached; none: by its times
  std::vector<order_id> absent{};  // their passengers have not turned up, and get seats last
};
struct shorten_departure {
  departure_id departure;
  stop_index from{};  // what is still run
  stop_index to{};
  std::vector<departure_id> replacements;
  std::optional<station_pair> stations{};
  bool keeps_tickets = false;
  std::vector<order_id> absent{};  // as in cancel_departure
};
// Run it with the coaches of another formation of the timetable, by its name.
struct restock_departure {
  departure_id departure;
  std::string formation;
  std::vector<departure_id> replacements;
  bool keeps_tickets = false;
  std::optional<stop_ref> at{};  // as in cancel_departure; with it, the formation may be the same
  std::optional<instant> continues_at{};  // from there; the rest of the run is as late
  std::vector<order_id> absent{};         // as in cancel_departure
};
constexpr auto kReplacementsMax = std::size_t{16};

// The commands below set a state, so repeating one changes nothing and is not refused.

// Each delay applies from its stop to that of the next one. Earlier stops keep their delays.
struct delay_departure {
  struct from_stop {
    stop_ref stop;
    seconds delay{};
  };
  departure_id departure;
  std::vector<from_stop> delays;  // in order of travel
};
// What a realtime feed says, as overlaid() takes it. Stops that are not listed, or that the
// departure lacks, stay as they are.
struct report_running {
  struct stop_report {
    stop_ref stop;
    seconds arrival_delay{};
    seconds departure_delay{};
    bool is_skipped = false;
    std::string platform{};  // empty: the feed names none
  };
  departure_id departure;
  std::vector<stop_report> stops;  // in order of travel
};
struct set_platform {
  departure_id departure;
  stop_ref stop;
  std::string platform;  // empty: unknown
};
struct block_seats {
  departure_id departure;
  std::vector<named_seat> seats;   // an empty label means the whole coach
  std::optional<stop_ref> from{};  // none: the first stop
  std::optional<stop_ref> to{};    // none: the last
  bool blocked = true;             // false: release them
};
// Opening also ends what a realtime feed has cancelled or skipped.
struct set_sales_closed {
  departure_id departure;
  bool closed = true;
};

// Puts a catalog version in force. Refusals: catalog_outdated if `parent` is not in force, and
// catalog_conflict.
struct activate_catalog {
  std::shared_ptr<catalog_snapshot const> next;
  catalog_version parent{};
  conflict_policy on_conflict{};
  seconds ticket_shift_max = seconds::max();  // a version that moves a ticket further is refused
};

// Records the routes of departures that release 0.1.0 sold, from the timetable in force.
struct describe_departures {
  static constexpr auto kAtOnceMax = std::size_t{256};
  std::vector<departure_id> departures;
};

// From now on the departures of these days are sold to those only who were let in to this sale.
struct open_hall {
  std::uint64_t sale = 0;  // drawn by the caller, not 0
  service_day first_day{};
  service_day last_day{};            // included
  std::vector<service_id> services;  // none: all
  instant ends_at{};                 // everybody may buy from then on
};
struct close_hall {
  std::uint64_t sale = 0;
};

// Repeating one of the three commands below changes nothing and is not refused.

// Refusals: invalid_field, promo_code_exists (with other terms), too_many_promo_codes.
struct create_promo_code {
  std::string code;  // normalized
  promo_terms terms;
};
// Orders that have used it keep their discount. Refusals: invalid_field, unknown_promo_code.
struct edit_promo_code {
  std::string code;
  promo_terms terms;
};
// Refusal: unknown_promo_code.
struct enable_promo_code {
  std::string code;
  bool enabled = true;
};

// Timers: submitted by the pipeline when the engine says they are due.
struct expire_holds {
  milliseconds waitlist_delay{};  // requests on the waitlist end so much later than they are due
};
struct forget_keys {};
struct close_departures {};
struct settle_orders {};
struct serve_disruptions {};
struct forget_payments {};
struct end_halls {};
struct close_day {};
// Goes before everything else: whoever waits is looked at before anybody else may buy.
struct serve_waitlist {
  // Nothing freed seats there, but quotas let somebody have more of them by now. The engine says
  // which; whoever asks leaves it empty.
  std::optional<departure_id> released{};
};

// The timetable has more services than when somebody who waits for added ones was looked at.
struct widen_waitlist {};

// Goes before all other timers and commands: adjusts open departures to the version just activated.
struct follow_catalog {};

using command_body = std::variant<hold_seats,
                                  pay_order,
                                  cancel_order,
                                  refund_tickets,
                                  change_tickets,
                                  expire_holds,
                                  forget_keys,
                                  close_departures,
                                  settle_orders,
                                  cancel_departure,
                                  shorten_departure,
                                  serve_disruptions,
                                  join_waitlist,
                                  serve_waitlist,
                                  widen_waitlist,
                                  restock_departure,
                                  check_in,
                                  undo_check_in,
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
                                  close_day,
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

template <typename Body>
constexpr auto kIsTimer =
    std::is_same_v<Body, expire_holds> || std::is_same_v<Body, forget_keys> ||
    std::is_same_v<Body, close_departures> || std::is_same_v<Body, settle_orders> ||
    std::is_same_v<Body, serve_waitlist> || std::is_same_v<Body, serve_disruptions> ||
    std::is_same_v<Body, widen_waitlist> || std::is_same_v<Body, forget_payments> ||
    std::is_same_v<Body, end_halls> || std::is_same_v<Body, close_day> ||
    std::is_same_v<Body, follow_catalog>;

struct command {
  std::optional<command_identity> identity;  // none for timers
  command_body body;
};

}  // namespace chepiao
