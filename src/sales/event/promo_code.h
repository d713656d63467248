#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"

namespace chepiao {

// What a promo code gives, and to whom. Exactly one of `percent_off` and `amount_off` is above 0.
struct promo_terms {
  static constexpr auto kUsesMax = std::uint32_t{1'000'000};  // of a code without a limit, too

  std::uint8_t percent_off = 0;
  minor_units amount_off{};  // of the whole order
  currency money;            // of `amount_off` and `minimum_total`
  std::optional<instant> valid_from{};
  std::optional<instant> valid_until{};  // excluded
  std::optional<service_day> first_travel_day{};
  std::optional<service_day> last_travel_day{};  // included
  minor_units minimum_total{};                   // before the discount
  std::uint32_t max_uses = 0;                    // 0: no limit
  std::uint32_t max_uses_per_account = 0;        // 0: no limit

  std::uint32_t use_limit() const { return max_uses > 0 ? max_uses : kUsesMax; }
  friend bool operator==(promo_terms const&, promo_terms const&) = default;
};

// A promo code was created or edited: its whole definition from now on. Its uses are kept.
struct promo_code_defined {
  std::string code;  // capital letters, digits and hyphens
  promo_terms terms;
  bool enabled = true;
  friend bool operator==(promo_code_defined const&, promo_code_defined const&) = default;
};

// The use of a promo code by an order. The tickets' prices are already net of the discount.
struct promo_use {
  std::string code;
  minor_units discount{};
  friend bool operator==(promo_use const&, promo_use const&) = default;
};

}  // namespace chepiao
