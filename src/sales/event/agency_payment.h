#pragma once

#include <cstdint>
#include <utility>

#include "sales/event/refund_route.h"

// Payments from an agency user's funds (ADR 16). They are counter payments without a tender, and
// their id names the payer: `high` is the user, and the upper half of `low` is one of the marks
// below. The id of any other counter payment is a hash.

namespace chepiao {

enum class agency_payment_kind : std::uint32_t {
  task = 0,                // the lower half is the task
  sale = 0xA6E0'5A1E,      // the lower half numbers the sales on account
  stand_in = 0xA6E0'57A1,  // for a refund after the booking has left the engine
};

constexpr payment_id agency_payment(account_id payer, agency_payment_kind kind, std::uint32_t n) {
  return {.high = std::to_underlying(payer),
          .low = std::uint64_t{std::to_underlying(kind)} << 32U | n};
}

constexpr agency_payment_kind agency_kind_of(payment_id id) {
  return agency_payment_kind{static_cast<std::uint32_t>(id.low >> 32U)};
}

// An account's id is random, and so has bits in its upper half. Not for the stand-ins for cash
// that releases 1 to 3 made, whose ids are like a task's.
constexpr bool is_agency_payment(payment_method method, payment_id id) {
  using enum agency_payment_kind;
  auto const kind = agency_kind_of(id);
  return method == payment_method::counter && id.high >> 32U != 0 &&
         (kind == task || kind == sale || kind == stand_in);
}

constexpr bool is_agency_payment(refund_part const& part) {
  return part.tender.empty() && is_agency_payment(part.method, part.payment);
}

}  // namespace chepiao
