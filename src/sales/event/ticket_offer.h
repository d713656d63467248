#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "platform/base/product_terms.h"
#include "platform/base/tax.h"

// What a ticket was sold as, where that is more than the standard fare for a built-in passenger
// type. It carries its own names, so an order shows what was sold whatever the catalog becomes.

namespace chepiao {

// One unit of an extra. Its price is part of the ticket's price.
struct sold_extra {
  coded_name name;
  extra_category category{};
  minor_units price{};

  bool is_seat_fee() const { return category == extra_category::seat_choice; }
  friend bool operator==(sold_extra const&, sold_extra const&) = default;
};

// `kept` is what a change has not taken back of a discount that is no longer earned.
enum class discount_kind : std::uint8_t { transfer, return_trip, group, kept };
// As the API, events and message catalogs name them.
inline constexpr auto kDiscountCodes =
    std::to_array<std::string_view>({"transfer", "return", "group", "kept"});

// One step of a discount in the price list that a ticket was sold under. It is worth
// `amount + unused` while the booking has `parts_min` parts for it: legs, directions or passengers.
struct bundle_discount {
  discount_kind kind{};
  minor_units amount{};      // already taken off the ticket's price
  std::uint16_t bundle = 0;  // these two are only in tickets of format 3, and have no effect
  std::uint8_t part = 0;
  std::uint8_t parts_min = 0;
  minor_units unused{};  // not earned at the sale, or a higher discount was given instead

  friend bool operator==(bundle_discount const&, bundle_discount const&) = default;
};

// A promo code's terms at the sale, and the ticket's share of its discount.
struct promo_share {
  std::string code;
  std::uint8_t percent_off = 0;  // 0: the code is worth `amount + unused`
  minor_units minimum_total{};
  std::optional<service_day> first_travel_day{};
  std::optional<service_day> last_travel_day{};  // included
  minor_units amount{};                          // already taken off the ticket's price
  minor_units unused{};

  friend bool operator==(promo_share const&, promo_share const&) = default;
};

// The pass that pays a ticket's fare, or a part of it.
struct pass_use {
  order_id pass;  // the order that bought it
  coded_name name;
  minor_units fare{};      // what the ride would have cost more without it
  bool takes_ride = true;  // false for the later parts of a ride
  bool is_test = false;    // the pass was bought without real money
  friend bool operator==(pass_use const&, pass_use const&) = default;
};

struct ticket_offer {
  coded_name passenger{};     // the operator's passenger type; without a code, the ticket's `type`
  bool counts_trips = false;  // as a student's ticket does
  coded_name product{};       // the fare; without a code, the standard fare
  bool is_outside_contingent = false;
  std::vector<sold_extra> extras{};
  std::vector<bundle_discount> discounts{};
  std::optional<pass_use> pass{};
  // The least that a refund keeps: what the ticket's earlier fare would not have given back.
  minor_units forfeit{};
  std::optional<promo_share> promo{};  // absent in format 3, where only the order has its code
  sale_tax tax{};

  minor_units extras_price() const {
    auto sum = minor_units{};
    for (auto const& each : extras) {
      sum += each.price;
    }
    return sum;
  }
  friend bool operator==(ticket_offer const&, ticket_offer const&) = default;
};

// A ticket_offer with value semantics that is cheap to copy, and costs nothing while it is empty.
class shared_offer {
 public:
  shared_offer() = default;
  explicit shared_offer(ticket_offer offer)
      : offer_{std::make_shared<ticket_offer>(std::move(offer))} {}

  ticket_offer const& operator*() const { return offer_ ? *offer_ : kEmpty; }
  ticket_offer const* operator->() const { return &**this; }
  bool empty() const { return !offer_ || *offer_ == kEmpty; }

  // Copies the value first if it is shared.
  ticket_offer& edit() {
    if (offer_.use_count() != 1) {
      offer_ = std::make_shared<ticket_offer>(**this);
    }
    return *offer_;
  }

  friend bool operator==(shared_offer const& a, shared_offer const& b) {
    return a.offer_ == b.offer_ || *a == *b;
  }

 private:
  static inline ticket_offer const kEmpty{};
  std::shared_ptr<ticket_offer> offer_;
};

// As in the journal; no bytes for an empty one. decode_offer throws corrupt_bytes.
std::vector<std::byte> encode_offer(shared_offer const&);
shared_offer decode_offer(std::span<std::byte const>);

}  // namespace chepiao
