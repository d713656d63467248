#include "identity/accounts/attempt_limit.h"

#include <algorithm>

#include "platform/crypto/hash.h"

namespace chepiao {

attempt_limit::attempt_limit(settings s)
    : settings_{s},
      delays_{backoff_schedule::exponential(s.first_delay, 2, s.delay_max)},
      pairs_{s.pairs_max} {}

attempt_limit::pair_key attempt_limit::key_of(std::string_view username, std::string_view peer) {
  return sha256{}.update(username).update(std::string_view{"\0", 1}).update(peer).finish();
}

std::size_t attempt_limit::first_bytes::operator()(pair_key const& key) const noexcept {
  return first_u64(key);
}

bool attempt_limit::admit(pair_key const& key, instant now) {
  auto const guard = std::lock_guard{mutex_};
  auto& pair = pairs_.use(key);
  if (now - pair.last_failure >= settings_.forgotten_after) {
    pair.backoff.failures = 0;
  }
  // Guesses that still run count as failures, or a burst would get past the delay. A pair that has
  // not failed yet may burst: many clients of one user do.
  auto const is_open = pair.backoff.failures == 0 ||
                       pair.backoff.failures + pair.running < settings_.free_failures ||
                       (pair.running == 0 && !pair.backoff.is_blocked(now));
  if (is_open) {
    ++pair.running;
  }
  return is_open;
}

void attempt_limit::failed(pair_key const& key, instant now) {
  auto const guard = std::lock_guard{mutex_};
  auto& pair = pairs_.use(key);
  pair.running -= std::min(pair.running, 1U);
  pair.last_failure = now;
  pair.backoff.fail(delays_, now, settings_.free_failures);
}

void attempt_limit::succeeded(pair_key const& key) {
  auto const guard = std::lock_guard{mutex_};
  if (auto* const pair = pairs_.find(key)) {
    pair->backoff.failures = 0;
    close_one(key, *pair);
  }
}

void attempt_limit::withdrawn(pair_key const& key) {
  auto const guard = std::lock_guard{mutex_};
  if (auto* const pair = pairs_.find(key)) {
    close_one(key, *pair);
  }
}

void attempt_limit::close_one(pair_key const& key, pair_state& pair) {
  pair.running -= std::min(pair.running, 1U);
  if (pair.running == 0 && pair.backoff.failures == 0) {
    pairs_.erase(key);
  }
}

}  // namespace chepiao
