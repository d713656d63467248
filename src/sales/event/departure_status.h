#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

// The times and platforms that staff have announced, as in departure_status.
struct staff_announcement {
  std::vector<std::int32_t> delays_s{};
  std::vector<std::int32_t> arrival_delays_s{};
  std::vector<std::string> platforms{};
  friend bool operator==(staff_announcement const&, staff_announcement const&) = default;
};

// What the operator has announced about a departure on the day.
struct departure_status {
  static constexpr auto kDelayMax = seconds{48 * 3600};
  static constexpr auto kEarlyMax = seconds{3 * 3600};
  static constexpr auto kPlatformBytesMax = std::size_t{32};

  // Of the departures, by stop, -kEarlyMax to kDelayMax; empty: on time everywhere.
  std::vector<std::int32_t> delays_s;
  std::vector<std::string> platforms;  // by stop; empty: none is known
  bool sales_closed = false;
  std::vector<std::int32_t> arrival_delays_s{};  // like delays_s; empty: they are the same
  // Where a realtime feed says that the train does not stop, rising; all stops if it is cancelled.
  // Unlike a cancellation by staff, this refunds nobody and can be taken back.
  std::vector<stop_index> skipped{};
  bool is_back_to_normal = false;  // delays or skipped stops were announced, and none is left
  // What holds again when a realtime feed takes its word back; none: no feed has changed anything.
  std::optional<staff_announcement> by_staff{};
  // The stops that a feed skips, and that staff have reopened; rising.
  std::vector<stop_index> reopened{};

  seconds delay_at(stop_index stop) const {
    auto const n = std::size_t{std::to_underlying(stop)};
    return seconds{n < delays_s.size() ? delays_s[n] : 0};
  }
  seconds arrival_delay_at(stop_index stop) const {
    auto const n = std::size_t{std::to_underlying(stop)};
    return n < arrival_delays_s.size() ? seconds{arrival_delays_s[n]} : delay_at(stop);
  }
  bool skips(stop_index stop) const { return std::ranges::binary_search(skipped, stop); }
  bool skips_either(stop_index from, stop_index to) const { return skips(from) || skips(to); }
  bool skips_all(std::size_t stops) const { return skipped.size() >= stops; }
  bool deviates() const {
    return !delays_s.empty() || !arrival_delays_s.empty() || !skipped.empty();
  }
  std::string platform_at(stop_index stop) const {
    auto const n = std::size_t{std::to_underlying(stop)};
    return n < platforms.size() ? platforms[n] : std::string{};
  }
  friend bool operator==(departure_status const&, departure_status const&) = default;
};

// A stop's scheduled times, in seconds of any one day.
struct scheduled_stop {
  std::int32_t arrives_s = 0;
  std::int32_t departs_s = 0;
};

// `next` as it is stored when it follows `before`. Delays are raised where the train would
// otherwise arrive before it has left, and lists that say nothing are empty, so equal statuses
// compare equal.
departure_status settled(departure_status next,
                         departure_status const& before,
                         std::span<scheduled_stop const>);

staff_announcement times_in(departure_status const&);

// The status without the times and platforms of realtime feeds.
departure_status without_feed_times(departure_status);

// Staff change what is shown, and what remains when a feed takes its word back.
template <typename Change>
departure_status changed_by_staff(departure_status status, Change change) {
  if (status.by_staff) {
    auto own = without_feed_times(status);
    change(own);
    status.by_staff = times_in(own);
  }
  change(status);
  return status;
}

// The status that follows `before` when a feed reports `reported`, still to be settled. Platforms
// that staff have set and stops that they have reopened stay.
departure_status overlaid(departure_status const& before,
                          departure_status reported,
                          std::size_t stops);

// A seat that is withheld from sale between two stops.
struct seat_block {
  place_class_id place_class{};
  seat_index seat{};
  stop_index from{};
  stop_index to{};
  std::string coach;  // as printed, like the label
  std::string label;
  friend bool operator==(seat_block const&, seat_block const&) = default;
};

}  // namespace chepiao
