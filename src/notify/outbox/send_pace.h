#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

#include "notify/outbox/carrier.h"
#include "platform/base/instant.h"

namespace chepiao::outbound {

// The number of messages that a server takes at once and in a second, learnt from its replies, and
// the pauses while it takes none. It has no clock, and no thread.
class send_pace {
 public:
  static constexpr auto kFirstWindow = std::size_t{8};
  static constexpr auto kUrgentSlots = std::size_t{8};  // beyond the window

  // The window grows up to this while the server accepts.
  explicit send_pace(std::size_t window_max) : window_max_{window_max} {}

  bool has_slot(std::size_t in_flight, bool is_urgent, instant now) const;
  bool is_paused(instant now) const { return now < paused_until_; }
  // When a pause or the rate next allows a start.
  instant opens_at() const;

  // Returns the attempt's round, for record(). Attempts that were under way together are one piece
  // of evidence, however many of them fail.
  std::uint64_t begin(instant now);
  // `in_flight` includes this attempt. True if it shows that an outage is over.
  bool record(receipt const&, std::uint64_t round, std::size_t in_flight, instant now);
  void end_pause() { paused_until_ = {}; }

 private:
  using fine_instant = std::chrono::sys_time<std::chrono::microseconds>;

  bool succeed(std::size_t in_flight, instant now);
  void slow_down(instant now);

  std::size_t window_max_;
  std::size_t window_ = kFirstWindow;
  std::optional<instant> connections_limited_at_;  // then the window is the server's limit

  std::optional<double> rate_;  // starts a second
  instant throttled_at_{};
  fine_instant next_start_{};
  std::deque<instant> starts_;  // of the last second

  std::uint64_t round_ = 0;
  std::size_t failures_ = 0;  // since the last success
  instant paused_until_{};
};

}  // namespace chepiao::outbound
