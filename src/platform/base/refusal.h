#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace chepiao {

// Every "no" that a rule can say. The table in refusal.cc gives each its HTTP status, its stable
// wire code (the enumerator's name) and its texts. The order is not part of any contract.
enum class refusal_code : std::uint8_t {
  // the request itself
  malformed_json,  // 400 the body is not JSON
  invalid_field,   // 422 a field is missing, of the wrong type or out of range; `field` names it
  missing_idempotency_key,
  invalid_idempotency_key,
  idempotency_key_reused,  // 422 same key, another body
  unsupported_media_type,
  body_too_large,
  headers_too_large,
  bad_framing,
  request_timeout,
  method_not_allowed,
  not_found,
  // who asks
  unauthenticated,
  wrong_credentials,
  username_taken,
  unknown_account,
  weak_password,
  too_many_attempts,
  rate_limited,        // 429 `field` says by what: account, device or address
  challenge_required,  // 403 with the challenge
  challenge_failed,    // 422
  automated_request,   // 403 for some time
  waiting_room,        // 409 this sale is for those who were admitted
  admission_invalid,   // 409 used, too old, or somebody else's
  unknown_sale,
  not_allowed,  // 403 signed in, but this is for others
  own_order,    // 403 staff does not serve itself
  second_factor_required,
  code_invalid,    // 422 of an e-mail, of an authenticator
  session_reused,  // 401 a refresh token came a second time
  unknown_session,
  unknown_sign_in,  // 404 one that another device or provider was to confirm
  email_not_verified,
  identity_provider_failed,
  unknown_role,
  unknown_client,
  journeys_ahead,  // 409 the account cannot be erased while there are any
  // timetable and sale
  unknown_station,
  unknown_departure,
  unknown_class,
  unknown_seat,
  not_served,  // the departure does not carry passengers between these stations
  past_date,
  departed,
  not_on_sale,      // outside the presale window
  not_on_sale_yet,  // 409 its last day goes on sale later today
  departure_cancelled,
  already_cancelled,
  unknown_formation,  // 404 no service of the timetable has coaches of this name
  same_formation,     // 409 the departure is run with them already
  no_fare,
  sold_out,
  seat_taken,
  wish_not_met,  // 409 strictly these seats, and they are not free
  not_admitted,  // 409 the seats that are left are kept for others for now
  overlapping_legs,
  // the waitlist
  seats_available,   // 409 nobody needs to wait for what can be bought
  waitlist_closed,   // 409 too late to wait for this departure
  too_many_wishes,   // 422 wishes, days or services in one request
  duplicate_wish,    // 422
  too_many_waiting,  // 409 requests of one account
  // limits
  too_many_passengers,
  duplicate_passenger,
  unpaid_order_exists,
  too_many_orders,
  too_many_cancellations,  // 409 until midnight
  // who travels
  ticket_exists,          // 409 the document has a ticket for this departure
  journey_conflict,       // 409 the document has a ticket for another one at that time
  child_alone,            // 422 no adult travels with the child, as far and in the same class
  age_does_not_fit,       // 422 too old for this kind of ticket on the day of travel
  student_trips_used_up,  // 409 for this academic year
  // an order's life
  unknown_order,
  unknown_ticket,
  hold_expired,
  not_payable,
  not_cancellable,
  not_refundable,
  already_refunded,
  not_changeable,               // the ticket's rules allow no change
  already_changed,              // as often as the rules allow
  change_too_late,              // after the last moment for any change
  destination_change_too_late,  // after the last moment to go elsewhere
  station_change_not_allowed,   // the rules keep the station where the journey begins, or ends
  change_pending,               // 409 the tickets are about to be changed: pay or cancel that first
  quote_outdated,               // 409 it costs something else by now
  quote_expired,                // 409
  quote_invalid,                // 422 not ours, or of something else
  unsupported_payment_method,
  unknown_payment,
  payment_pending,   // 409 another payment of the order is under way
  payment_mismatch,  // 409 another amount, currency or transaction than was asked for
  notice_invalid,    // 401 of a payment provider
  payment_provider_failed,
  insufficient_balance,
  unknown_payout,
  // at the gate
  ticket_invalid,      // 422 the barcode is none of ours, or was altered
  already_checked_in,  // 409 somebody passed a gate with the ticket
  other_departure,     // 409 than the one that the gate serves
  check_in_closed,     // 409 too early, or the run is over
  // scheduled jobs
  unknown_job,
  job_running,          // 409 it runs already
  unknown_message,      // 404 in the outbox
  address_not_allowed,  // 422 inside our network, or not http(s)
  // the service
  overloaded,    // 503, with Retry-After
  stopping,      // 503
  storage_full,  // 503, reads go on
  too_many_streams,
};

// How one refusal looks from outside.
struct refusal_row {
  refusal_code code;
  int http_status;
  std::string_view wire_code;  // stable, lower snake case
  std::string_view text_zh;
  std::string_view text_en;
};

// All rows, in the order of the enum; complete by construction (checked by a test and at compile
// time).
std::span<refusal_row const> refusal_table();
refusal_row const& row_of(refusal_code);

// A "no" as a value. `field` names the offending input where that helps ("passengers[1].name"),
// else empty.
struct refusal {
  refusal_code code;
  std::string field;

  refusal(refusal_code c)
      : code{c} {}  // NOLINT(google-explicit-constructor): return refusal_code::x
  refusal(refusal_code c, std::string f) : code{c}, field{std::move(f)} {}
  friend bool operator==(refusal const&, refusal const&) = default;
};

}  // namespace chepiao
