#include "platform/runtime/peer_limit.h"

namespace chepiao {

peer_limit::peer_limit(settings s) : settings_{s}, peers_{s.peers_max} {}

bool peer_limit::admit(std::string_view peer, instant now) {
  auto const guard = std::lock_guard{mutex_};
  auto const now_ms = now.time_since_epoch().count();
  auto const cost = settings_.interval.count();
  auto const capacity = cost * settings_.burst;
  auto& bucket = peers_.use(std::string{peer});
  bucket.clamp(now_ms, capacity);
  return bucket.take(now_ms, cost, capacity) == 0;
}

}  // namespace chepiao
