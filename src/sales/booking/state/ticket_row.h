#pragma once

#include <cstdint>
#include <utility>

#include "platform/base/check.h"
#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "sales/event/event.h"

namespace chepiao {

// Is there a seat, or a place to stand, that nobody else has?
constexpr bool takes_room(ticket_place place) {
  return place == ticket_place::seat || place == ticket_place::standing;
}

// In the snapshot's byte of `place`.
constexpr auto kSavedBorrowsBit = std::uint8_t{0x80};

// A ticket as decisions read it; ticket_store keeps it packed. Its strings are numbers.
class ticket_row {
 public:
  static constexpr auto kPriceMax = minor_units{(std::int64_t{1} << 40U) - 1};
  static constexpr auto kPrintedMax = (std::uint32_t{1} << 24U) - 1;

  passenger_id passenger{};
  document_hash document{};

 private:
  std::uint64_t price_and_printed_ = 0;
  std::uint64_t public_price_and_terms_ = 0;

 public:
  std::uint32_t departure = 0;  // slot
  std::uint32_t offer = 0;      // number in offer_pool
  stop_index from{};
  stop_index to{};
  seat_index seat{};
  place_class_id place_class{};
  passenger_type type{};
  std::uint8_t leg = 0;
  ticket_place place{};
  std::uint8_t boards_after : 7 = 0;  // days
  bool checked_in : 1 = false;        // somebody passed a gate with it
  // Its place is taken in the stock by another ticket: see exchange::keeps_places.
  bool borrows_place = false;

  minor_units price() const {
    return minor_units{static_cast<std::int64_t>(price_and_printed_ >> 24U)};
  }
  std::uint32_t printed() const {  // number in printed_seats
    return static_cast<std::uint32_t>(price_and_printed_ & kPrintedMax);
  }
  void set(minor_units price, std::uint32_t printed) {
    CHECK(price >= minor_units{} && price <= kPriceMax && printed <= kPrintedMax);
    price_and_printed_ = static_cast<std::uint64_t>(count(price)) << 24U | printed;
  }

  minor_units public_price() const {  // 0: not told
    return minor_units{static_cast<std::int64_t>(public_price_and_terms_ >> 24U)};
  }
  rule_set_id rules() const {
    return rule_set_id{static_cast<std::uint16_t>(public_price_and_terms_ >> 8U & 0xFFFFU)};
  }
  std::uint8_t marks() const { return static_cast<std::uint8_t>(public_price_and_terms_ & 0xFFU); }
  void set_terms(minor_units public_price, rule_set_id rules, std::uint8_t marks) {
    CHECK(public_price >= minor_units{} && public_price <= kPriceMax);
    public_price_and_terms_ = static_cast<std::uint64_t>(count(public_price)) << 24U |
                              std::uint64_t{std::to_underlying(rules)} << 8U | marks;
  }
};

}  // namespace chepiao
