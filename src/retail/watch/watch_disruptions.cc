#include "retail/watch/watch_disruptions.h"

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "retail/watch/refusals.h"
#include "sales/availability/live_status.h"

namespace chepiao {
namespace {

// From worst to best.
enum class outlook : std::uint8_t { cancelled, not_running, late, usable };

// A realtime feed can take its cancellation back, whereas one by staff is final.
outlook outlook_of_leg(timetable const& schedule,
                       availability const& seats,
                       direct_journey const& way,
                       std::vector<disrupted_train>& trains) {
  auto const& run = *schedule.find(way.departure.service);
  auto const* const counts = seats.find(way.departure);
  auto const status = status_of(counts, run, way.from, way.to).leg;
  auto const delay = std::chrono::floor<std::chrono::minutes>(
      std::max(status.departure_delay, status.arrival_delay));
  if ((status.cancelled || delay >= watch_disruptions::kDelayMin) &&
      trains.size() < watch_disruptions::kTrainsMax &&
      std::ranges::find(trains, way.departure, &disrupted_train::departure) == trains.end()) {
    trains.push_back({way.departure, static_cast<std::int32_t>(delay.count()), status.cancelled});
  }
  if (!status.cancelled) {
    return outlook::usable;
  }
  auto const part = running_part(counts, run);
  return way.from < part.from || part.to < way.to ? outlook::cancelled : outlook::not_running;
}

std::optional<refusal_id> obstacle_of(outlook best) {
  switch (best) {
    case outlook::cancelled:
      return refusal_code::watched_trains_cancelled;
    case outlook::not_running:
      return refusal_code::watched_trains_not_running;
    case outlook::late:
      return refusal_code::watched_trains_late;
    case outlook::usable:
      break;
  }
  return std::nullopt;
}

}  // namespace

watch_disruptions disruptions_of(timetable const& schedule,
                                 availability const& seats,
                                 watch_wish const& wish,
                                 std::span<watch_option const> options,
                                 instant now) {
  auto out = watch_disruptions{};
  auto best = std::optional<outlook>{};
  for (auto const& option : options) {
    if (option.is_longer() || option.has_left(schedule, seats, now)) {
      continue;
    }
    auto worst = option.is_in_time(schedule, seats, wish) ? outlook::usable : outlook::late;
    for (auto const& leg : option.legs) {
      worst = std::min(worst, outlook_of_leg(schedule, seats, leg.way, out.trains));
    }
    best = std::max(best.value_or(worst), worst);
  }
  out.obstacle = obstacle_of(best.value_or(outlook::usable));
  return out;
}

}  // namespace chepiao
