#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

// Whether somebody who waits for seats gets them though they meanwhile travel on another departure
// at that time.
enum class conflict_rule : std::uint8_t { fill, keep_waiting };

// Of orders that wait for seats (候补).
struct waitlist_limits {
  int wishes_per_request_max = 60;
  int dates_per_request_max = 3;  // of departures
  int services_per_request_max = 20;
  int requests_per_account_max = 6;  // INIT or PAID
  int passengers_max = 9;            // at most 16
  seconds pay_within{1800};          // from INIT to EXPIRED
  // How long before getting on a request may end, shortest first.
  std::array<seconds, 13> cut_offs{seconds{1200},       seconds{3600},       seconds{2 * 3600},
                                   seconds{3 * 3600},   seconds{6 * 3600},   seconds{12 * 3600},
                                   seconds{24 * 3600},  seconds{2 * 86'400}, seconds{3 * 86'400},
                                   seconds{4 * 86'400}, seconds{5 * 86'400}, seconds{6 * 86'400},
                                   seconds{7 * 86'400}};
  conflict_rule on_conflict = conflict_rule::fill;
  friend bool operator==(waitlist_limits const&, waitlist_limits const&) = default;
};

// Settings of the sale, so that an operator (or a load test) can move them.
struct sale_limits {
  enum class document_rule : std::uint8_t {
    one_journey_at_a_time,  // one ticket for a departure, and no two whose times overlap
    any_journeys,
  };
  enum class unpaid_rule : std::uint8_t { forgiven, as_cancelled };
  enum class child_rule : std::uint8_t {
    accompanied,  // an adult travels with each child, in the same class and at least as far
    alone,
  };
  enum class identity_rule : std::uint8_t {
    required,
    optional,  // an adult or a child needs only a name
  };
  enum class name_rule : std::uint8_t { required, optional };
  enum class guest_rule : std::uint8_t { off, on };
  enum class voucher_rule : std::uint8_t { off, on };
  enum class boarding_pass_rule : std::uint8_t { off, on };
  enum class name_change_rule : std::uint8_t { staff, buyer };

  seconds hold_time{600};  // from RESERVED to EXPIRED
  int presale_days = 15;   // today is day 1
  // The time of the day at which its last day goes on sale for who gets on at a station, by number;
  // midnight where nothing is said.
  std::vector<seconds> sale_times{};
  int passengers_per_order_max = 5;  // at most 64
  int legs_per_order_max = 5;        // a journey with the most changes that a search finds
  int unpaid_orders_per_account_max = 1;
  int open_orders_per_account_max = 100;  // RESERVED or TICKETED
  seconds quote_lifetime{300};            // of what a refund, a change or a ticket was told to cost
  seconds key_lifetime{24 * 3600};        // of idempotency keys, log time
  seconds close_after{24 * 3600};         // from a departure's last arrival until it is closed

  document_rule documents = document_rule::one_journey_at_a_time;
  // Classes (codes) of which one document may have several tickets for one departure.
  std::vector<std::string> shared_document_classes{"emu_sleeper"};
  child_rule children = child_rule::accompanied;
  int cancellations_per_day_max =
      3;  // of an account; 0: any. With a place to stand: a fifth of one
  unpaid_rule unpaid = unpaid_rule::forgiven;  // whether an order that ran out of time counts
  int student_trips_per_year = 4;              // from 1 October to 30 September; 0: any
  int student_trip_days = 5;      // tickets for so many days after a trip's first belong to it
  int standing_percent_max = 20;  // of a class's seats, whatever the timetable says
  waitlist_limits waitlist{};

  // A ticket is refunded or changed without a fee once its scheduled times have moved this far from
  // those sold, or its train is this late.
  seconds fee_free_shift{30 * 60};
  seconds fee_free_delay{60 * 60};
  seconds delay_notice{5 * 60};    // shorter delays are shown, but nobody is notified
  seconds connection_min{5 * 60};  // with less time to change trains, a connection is missed

  identity_rule identity_documents = identity_rule::required;
  guest_rule guest_checkout = guest_rule::off;  // whether people may buy without an account
  // Whether the shop offers vouchers and refunds as credit, also without gift cards on sale.
  voucher_rule vouchers = voucher_rule::off;

  // Child tickets, unless the type has its own ages, and travel on a lap are for those under these.
  int child_age_limit = 14;
  int lap_age_limit = 6;

  name_rule counter_names = name_rule::required;
  seconds void_window{15 * 60};  // after a counter sale's payment

  boarding_pass_rule boarding_passes = boarding_pass_rule::off;
  name_change_rule name_changes = name_change_rule::staff;
  seconds name_change_cut_off{};  // before a passenger's first departure
  seconds reminder{};             // before a journey begins; 0: none
  seconds web_cut_off{};          // web sales end this long before a departure
};

inline seconds sale_time(sale_limits const& limits, station_id at) {
  auto const n = static_cast<std::size_t>(std::to_underlying(at));
  return n < limits.sale_times.size() ? limits.sale_times[n] : seconds{0};
}

// How many may stand at once in a class of so many seats of which the timetable lets this share
// stand.
inline std::uint16_t standing_cap(sale_limits const& limits, std::size_t seats, int percent) {
  auto const share = static_cast<std::size_t>(std::clamp(percent, 0, limits.standing_percent_max));
  return static_cast<std::uint16_t>(seats * share / 100);
}

}  // namespace chepiao
