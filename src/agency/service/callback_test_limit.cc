#include "agency/service/callback_test_limit.h"

#include <cstdint>

namespace chepiao::agency {

std::shared_ptr<void> callback_test_limit::acquire(account_id who, instant now) {
  constexpr auto kInFlightMax = 16;
  constexpr auto kCostMs = std::int64_t{6'000};
  constexpr auto kCapacityMs = 10 * kCostMs;
  auto const lock = std::lock_guard{mutex_};
  auto const at = std::int64_t{now.time_since_epoch().count()};
  std::erase_if(buckets_, [at](auto const& each) { return each.second.time_to_full(at) == 0; });
  if (permit_.use_count() > kInFlightMax) {
    return nullptr;
  }
  auto& bucket = buckets_[who];
  bucket.clamp(at, kCapacityMs);
  return bucket.take(at, kCostMs, kCapacityMs) == 0 ? permit_ : nullptr;
}

}  // namespace chepiao::agency
