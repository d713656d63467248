#pragma once

#include <cstdint>
#include <utility>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/passenger_type.h"
#include "platform/base/product_terms.h"
#include "platform/base/service_day.h"
#include "platform/base/tax.h"

// Cards: passes and gift cards. An order buys one instead of tickets.

namespace chepiao {

// A card as it was sold. Later catalog versions do not change it.
struct card_terms {
  product_kind kind = product_kind::pass;  // or gift_card
  coded_name name{};
  minor_units price{};
  instant refundable_until{};
  instant closes_at{};  // from then on the engine need not know the order

  // The rest is of a pass.
  passenger_id holder{};
  document_hash document{};  // 0: the holder gave none
  service_day first_day{};
  service_day last_day{};   // included
  std::uint16_t rides = 0;  // 0: any number
  ride_scope scope{};
  std::uint8_t refund_fee_percent = 0;
  passenger_type holder_type{};
  coded_name holder_category{};  // as ticket_offer::passenger
  sale_tax tax{};
  friend bool operator==(card_terms const&, card_terms const&) = default;
};

// Whether the voucher was paid for without real money. So is everything that it pays for.
constexpr bool is_test_voucher(voucher_id id) {
  return (std::to_underlying(id) & 1U) != 0;
}

// The voucher id that has these random bits; never 0.
constexpr voucher_id voucher_from(std::uint64_t bits, bool is_test) {
  return voucher_id{(bits & ~std::uint64_t{3}) | 2U | (is_test ? 1U : 0U)};
}

}  // namespace chepiao
