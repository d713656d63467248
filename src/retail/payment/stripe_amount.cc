#include "retail/payment/stripe_amount.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "platform/base/currency_digits.h"

namespace chepiao::payment {
namespace {

// ISK and UGX have no minor unit, but Stripe's API keeps two decimals for them. HUF and TWD are
// special only in transfers to the merchant's bank, not in charges and refunds.
constexpr auto kStripeZeroDecimal =
    std::to_array<std::string_view>({"BIF", "CLP", "DJF", "GNF", "JPY", "KMF", "KRW", "MGA", "PYG",
                                     "RWF", "VND", "VUV", "XAF", "XOF", "XPF"});
// The last of the three decimals must be zero.
constexpr auto kStripeThreeDecimal =
    std::to_array<std::string_view>({"BHD", "JOD", "KWD", "OMR", "TND"});
// Far above what Stripe accepts, and low enough to be rescaled without overflow.
constexpr auto kRescalableMax = std::int64_t{100'000'000'000'000};

int stripe_digits(currency money) {
  if (std::ranges::find(kStripeZeroDecimal, money.text()) != kStripeZeroDecimal.end()) {
    return 0;
  }
  return std::ranges::find(kStripeThreeDecimal, money.text()) != kStripeThreeDecimal.end() ? 3 : 2;
}

std::optional<std::int64_t> rescale_exactly(std::int64_t amount, int from, int to) {
  if (amount < 0 || amount > kRescalableMax) {
    return std::nullopt;
  }
  auto const scaled = rescale_amount(amount, from, to);
  return rescale_amount(scaled, to, from) == amount ? std::optional{scaled} : std::nullopt;
}

}  // namespace

std::optional<std::int64_t> to_stripe_amount(minor_units amount, currency money) {
  auto const digits = stripe_digits(money);
  auto const scaled = rescale_exactly(count(amount), minor_digits(money), digits);
  return scaled && digits == 3 && *scaled % 10 != 0 ? std::nullopt : scaled;
}

std::optional<minor_units> from_stripe_amount(std::int64_t amount, currency money) {
  auto const scaled = rescale_exactly(amount, stripe_digits(money), minor_digits(money));
  return scaled ? std::optional{minor_units{*scaled}} : std::nullopt;
}

bool stripe_rescales(currency money) {
  return stripe_digits(money) != minor_digits(money);
}

}  // namespace chepiao::payment
