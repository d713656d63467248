#include "cli/watch/rests.h"

#include <algorithm>
#include <chrono>

namespace chepiao::upstream {
namespace {

constexpr auto kForgotten = std::chrono::minutes{10};  // after it has ended
constexpr auto kDoublingsMax = 6;

}  // namespace

void rests::add(std::string const& what, seconds first, instant now) {
  auto const lock = std::lock_guard{mutex_};
  std::erase_if(all_, [now](auto const& each) { return now > each.second.until + kForgotten; });
  auto& here = all_[what];
  here.until = now + first * (1 << std::min(here.times, kDoublingsMax));
  ++here.times;
}

bool rests::has(std::string const& what, instant now) const {
  auto const lock = std::lock_guard{mutex_};
  auto const found = all_.find(what);
  return found != all_.end() && found->second.until > now;
}

void rests::end(std::string const& what) {
  auto const lock = std::lock_guard{mutex_};
  all_.erase(what);
}

}  // namespace chepiao::upstream
