#include "sales/booking/state/ticket_store.h"

#include <bit>
#include <utility>

namespace chepiao {

ticket_store::fare ticket_store::fare::of(ticket_row const& t) {
  return {.price = t.price(),
          .public_price = t.public_price(),
          .offer = t.offer,
          .from = t.from,
          .to = t.to,
          .rules = t.rules(),
          .marks = t.marks(),
          .type = t.type,
          .leg = t.leg,
          .boards_after = t.boards_after,
          .borrows_place = t.borrows_place};
}

std::uint64_t ticket_store::fare::hash() const {
  auto const journey = std::uint64_t{std::to_underlying(from)} << 48U |
                       std::uint64_t{std::to_underlying(to)} << 32U |
                       std::uint64_t{std::to_underlying(type)} << 16U | std::uint64_t{leg} << 8U |
                       boards_after;
  auto const terms = static_cast<std::uint64_t>(count(public_price)) << 24U |
                     std::uint64_t{std::to_underlying(rules)} << 8U | marks;
  return mixed(mixed(journey ^ static_cast<std::uint64_t>(count(price))) ^ terms ^
               std::uint64_t{offer} << 32U);
}

ticket_store::seat ticket_store::seat::of(ticket_row const& t) {
  return {.printed = t.printed(), .index = t.seat, .place_class = t.place_class, .place = t.place};
}

std::uint64_t ticket_store::seat::hash() const {
  return mixed(std::bit_cast<std::uint64_t>(*this));
}

void ticket_store::add_slots(std::size_t count) {
  for (; count > 0; --count) {
    rows_.push_back(packed_ticket{});
  }
}

void ticket_store::set(std::size_t slot, ticket_row const& t) {
  clear(slot);
  auto const fare_number = fares_.acquire(fare::of(t));
  auto const seat_number = seats_.acquire(seat::of(t));
  auto row = packed_ticket{.passenger = t.passenger,
                           .document = t.document,
                           .departure = t.departure & ((1U << kDepartureBits) - 1),
                           .fare_number = fare_number & ((1U << kFareBits) - 1),
                           .seat_number = seat_number & ((1U << kSeatBits) - 1),
                           .checked_in = t.checked_in,
                           .is_packed = true};
  if (row.departure != t.departure || row.fare_number != fare_number ||
      row.seat_number != seat_number) {
    fares_.release(fare_number);
    seats_.release(seat_number);
    whole_.emplace(slot, t);
    row.is_packed = false;
    row.is_whole = true;
  }
  rows_[slot] = row;
}

void ticket_store::set_all(std::span<std::pair<std::uint32_t, ticket_row> const> tickets) {
  for (auto const& each : tickets) {
    fares_.prefetch_number(fare::of(each.second));
    seats_.prefetch_number(seat::of(each.second));
  }
  for (auto const& each : tickets) {
    fares_.prefetch_entry(fare::of(each.second));
    seats_.prefetch_entry(seat::of(each.second));
  }
  for (auto const& [slot, ticket] : tickets) {
    set(slot, ticket);
  }
}

void ticket_store::clear(std::size_t slot) {
  auto const row = std::exchange(rows_[slot], packed_ticket{});
  if (row.is_packed) {
    fares_.release(row.fare_number);
    seats_.release(row.seat_number);
  } else if (row.is_whole) {
    whole_.erase(slot);
  }
}

ticket_row ticket_store::unpack(std::size_t slot,
                                packed_ticket const& row,
                                fare_list const& fares,
                                seat_list const& seats,
                                whole_tickets const& whole) {
  if (!row.is_packed) [[unlikely]] {
    return row.is_whole ? whole.at(slot) : ticket_row{};
  }
  auto const& paid = fares[row.fare_number].value;
  auto const& taken = seats[row.seat_number].value;
  auto t = ticket_row{};
  t.passenger = row.passenger;
  t.document = row.document;
  t.set(paid.price, taken.printed);
  t.set_terms(paid.public_price, paid.rules, paid.marks);
  t.departure = row.departure;
  t.offer = paid.offer;
  t.borrows_place = paid.borrows_place;
  t.from = paid.from;
  t.to = paid.to;
  t.seat = taken.index;
  t.place_class = taken.place_class;
  t.type = paid.type;
  t.leg = paid.leg;
  t.place = taken.place;
  t.boards_after = paid.boards_after & 0x7FU;
  t.checked_in = row.checked_in;
  return t;
}

}  // namespace chepiao
