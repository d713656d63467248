#include "agency/service/call_quota.h"

#include <algorithm>
#include <utility>

#include "platform/ip/ip_address.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kOneCall = std::int64_t{60'000};

// A program with a wrong secret is told so 600 times, then once a second.
rate_rules rules_for_strangers() {
  auto out = rate_rules{.remembered_max = 65'536};
  auto& row = out.rows[static_cast<std::size_t>(errand::failed_sign_in)];
  row = {.limits = {pace_limit{}, pace_limit{}, pace_limit{600, seconds{1}}}, .known_percent = 100};
  return out;
}

}  // namespace

call_quota::call_quota(rng& chance)
    : strangers_{rules_for_strangers(), {chance.next_u64(), chance.next_u64()}} {}

bool call_quota::take_in_vain(std::string_view peer, instant now) {
  auto const who = asker{.account = {}, .network = subscriber_of(peer)};
  return !strangers_.count(who, errand::failed_sign_in, now);
}

bool call_quota::take(std::uint64_t api_config, std::int64_t per_minute, instant now) {
  auto const lock = std::lock_guard{mutex_};
  auto const full = per_minute * kOneCall;
  auto& own = buckets_.try_emplace(api_config, bucket{.capacity = full, .at = now}).first->second;
  auto const passed = (now - std::exchange(own.at, now)).count();
  own.ticks += std::clamp(passed, std::int64_t{0}, kOneCall) * per_minute;
  own.tokens.resize(std::exchange(own.capacity, full), full);
  return own.tokens.take(own.ticks, kOneCall, full) == 0;
}

}  // namespace chepiao::api::cloud
