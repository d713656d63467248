#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "test/sales/read_model/some_orders.h"
#include "test/support/ticket_bits.h"

// The journal of one booking with every kind of change, for the tests of folds. Each ticket costs
// 100, and all are on one departure.

namespace chepiao::test::changed_booking {

// Positions in history().
enum step : std::uint8_t {
  sale,            // order 1, with three tickets
  simple_change,   // order 2, for the second of them
  loss,            // a disruption refunds the third
  joint_hold,      // order 3: three tickets for what is left of orders 1 and 2, and a fee of 5
  joint_payment,   // of 105
  rebook_hold,     // order 4, for the lost ticket
  rebook_payment,  // of 100
  joint_refund,    // one ticket of order 3, and order 4
};

inline departure_id train() {
  return ticket_in_seat(0).departure;
}

inline order_reserved hold(std::uint64_t n, std::size_t tickets, std::optional<exchange> replaces) {
  auto out = reservation(n, kAlice, tickets);
  for (auto& ticket : out.tickets) {
    ticket.place_class = {};
    ticket.seat = static_cast<seat_index>(3 * n + std::to_underlying(ticket.seat));
    ticket.price = minor_units{100};
  }
  out.replaces = std::move(replaces);
  return out;
}

// Up to and including `last`.
inline std::vector<record> history(step last = joint_refund) {
  auto const id = order_number;
  auto const price = minor_units{100};
  auto const others = ticket_set{{id(2), ticket_bits(0b1)}};
  auto out = std::vector{
      record_of({departure_opened{.departure = train(), .stops = 6, .classes = {{{}, 20}}},
                 hold(1, 3, {}), payment_captured{id(1), {}, minor_units{300}},
                 order_ticketed{id(1)}}),
      record_of({hold(2, 1, exchange{id(1), {1}}),
                 tickets_changed{.order = id(2), .credit = price, .old_order = id(1)},
                 order_ticketed{id(2)}}),
      record_of({tickets_refunded{id(1), {2}, price, {}, refund_cause::disruption}}),
      record_of({hold(3, 3, exchange{id(1), {0}, minor_units{5}, {}, others})}),
      record_of({payment_captured{id(3), {}, minor_units{105}},
                 tickets_changed{id(3), minor_units{200}, {}, {}, id(1), others},
                 order_ticketed{id(3)}}),
      record_of({hold(
          4, 1,
          exchange{.order = id(1), .tickets = {}, .rebooks = {{id(1), ticket_bits(0b100)}}})}),
      record_of({payment_captured{id(4), {}, price},
                 tickets_changed{.order = id(4), .old_order = id(1)}, order_ticketed{id(4)}}),
      record_of({tickets_refunded{id(3), {0}, price}, tickets_refunded{id(4), {0}, price}})};
  out.resize(last + 1U);
  auto at = kMorning;
  for (auto& each : out) {
    each.at = at += seconds{1};
  }
  return out;
}

}  // namespace chepiao::test::changed_booking
