#include "notify/outbox/send_pace.h"

#include <algorithm>
#include <utility>

#include "platform/runtime/backoff.h"

namespace chepiao::outbound {
namespace {

// A server that fails now and then is not down.
constexpr auto kFailuresBeforePause = std::size_t{3};
constexpr auto kPauses = backoff_schedule::exponential(seconds{1}, 2, seconds{60});
constexpr auto kRateAfterThrottle = 0.75;
constexpr auto kRateGainPerSuccess = 0.05;  // which is 5 % a second
constexpr auto kRateMin = 0.2;
constexpr auto kRateRememberedFor = std::chrono::minutes{10};
constexpr auto kConnectionProbeInterval = std::chrono::minutes{1};
constexpr auto kBurst = milliseconds{50};  // since timers are coarser than a high rate

}  // namespace

bool send_pace::has_slot(std::size_t in_flight, bool is_urgent, instant now) const {
  auto const slots = window_ + (is_urgent && !connections_limited_at_ ? kUrgentSlots : 0);
  return in_flight < slots && now >= next_start_;
}

instant send_pace::opens_at() const {
  return std::max(paused_until_, std::chrono::ceil<milliseconds>(next_start_));
}

std::uint64_t send_pace::begin(instant now) {
  starts_.push_back(now);
  while (starts_.front() <= now - seconds{1}) starts_.pop_front();
  if (now - throttled_at_ > kRateRememberedFor) rate_.reset();
  if (rate_) {
    next_start_ =
        std::max<fine_instant>(next_start_, now - kBurst) +
        std::chrono::ceil<std::chrono::microseconds>(std::chrono::duration<double>{1 / *rate_});
  }
  return round_;
}

bool send_pace::record(receipt const& got,
                       std::uint64_t round,
                       std::size_t in_flight,
                       instant now) {
  if (got.is == receipt::outcome::taken) return succeed(in_flight, now);
  if (got.is == receipt::outcome::refused || got.because == receipt::obstacle::recipient)
    return false;
  if (got.because == receipt::obstacle::connections && window_ > 1) {
    --window_;
    connections_limited_at_ = now;
    return false;
  }
  if (round != round_) return false;
  ++round_;
  if (got.because == receipt::obstacle::rate) slow_down(now);
  if (++failures_ >= kFailuresBeforePause) {
    paused_until_ = now + kPauses.delay(failures_ - kFailuresBeforePause);
    window_ = 1;
    connections_limited_at_.reset();
  }
  return false;
}

bool send_pace::succeed(std::size_t in_flight, instant now) {
  if (rate_) *rate_ += kRateGainPerSuccess;
  // Only a window that is in use grows, or it would say nothing about the server.
  auto const is_used = 2 * in_flight > window_ && window_ < window_max_;
  if (!connections_limited_at_) {
    if (is_used || window_ < kFirstWindow) ++window_;
  } else if (is_used && now - *connections_limited_at_ >= kConnectionProbeInterval) {
    ++window_;
    connections_limited_at_ = now;
  }
  end_pause();
  return std::exchange(failures_, 0) > kFailuresBeforePause;
}

void send_pace::slow_down(instant now) {
  auto const recent = static_cast<double>(starts_.size());
  rate_ = std::max(kRateMin,
                   std::min(rate_.value_or(recent), std::max(recent, 1.0)) * kRateAfterThrottle);
  throttled_at_ = now;
  next_start_ = std::max<fine_instant>(next_start_, now + kBurst);
}

}  // namespace chepiao::outbound
