#include "cli/watch/rests.h"

#include <chrono>

namespace chepiao::upstream {
namespace {

constexpr auto kForgotten = std::chrono::minutes{10};  // after it has ended
constexpr auto kGrowthMax = 64;

}  // namespace

void rests::add(std::string const& what, seconds first, instant now) {
  auto const lock = std::lock_guard{mutex_};
  auto& here = all_.use(what);
  if (now > here.blocked_until + kForgotten) {
    here = {};
  }
  here.fail(backoff_schedule::exponential(first, 2, first * kGrowthMax), now);
}

bool rests::has(std::string const& what, instant now) const {
  auto const lock = std::lock_guard{mutex_};
  auto const* const found = all_.find(what);
  return found != nullptr && found->is_blocked(now);
}

void rests::end(std::string const& what) {
  auto const lock = std::lock_guard{mutex_};
  all_.erase(what);
}

}  // namespace chepiao::upstream
