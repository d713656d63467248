#include "identity/accounts/hashing_pool.h"

#include <algorithm>
#include <utility>

namespace chepiao {
namespace {

// Whoever buys goes before whoever signs in, also where there is no spare core (password_hasher.h).
constexpr auto kNiceness = 10;

}  // namespace

hashing_pool::hashing_pool(std::size_t threads, std::size_t queue_max)
    : sign_ups_max_{std::max(queue_max / 2, std::size_t{1})},
      pool_{{.threads = threads, .queue_max = queue_max, .name = "hash", .niceness = kNiceness}} {}

bool hashing_pool::post(hashing_kind kind, job work) {
  auto const is_sign_up = kind == hashing_kind::sign_up;
  auto const release = [this, is_sign_up] { sign_ups_ -= is_sign_up ? 1 : 0; };
  // One priority for both kinds: they are served in order of arrival and may fill the whole queue.
  auto const is_queued =
      (!is_sign_up || sign_ups_++ < sign_ups_max_) &&
      pool_.run(urgency::money, [release, work = std::move(work)]() mutable noexcept {
        release();
        work();
      });
  if (!is_queued) {
    release();
  }
  return is_queued;
}

}  // namespace chepiao
