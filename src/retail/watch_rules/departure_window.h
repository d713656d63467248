#pragma once

#include <optional>
#include <span>
#include <vector>

#include "platform/base/service_day.h"

namespace chepiao {

// The departure times that a watch job accepts, in minutes of the day at the boarding station, both
// ends included. A window that ends before it begins crosses midnight: it opens on one of the job's
// dates and closes on the following morning.
struct departure_window {
  int from = 0;
  int until = 24 * 60;
  // The latest arrival, by the clock of the destination. On the following day unless it is after
  // `from`.
  std::optional<int> arrives_by = {};

  bool crosses_midnight() const { return until < from; }
  // The calendar days on which the window is open, each once, in the order of the dates.
  std::vector<service_day> boarding_days(std::span<service_day const> dates) const;
  // `day` is one of boarding_days(dates). Minutes count from its start, and a delay may carry them
  // past its end. A window that reaches an end of the day is open on that side.
  bool contains(std::span<service_day const> dates, service_day day, int minute) const;
  // For a departure that the window contains.
  bool arrives_in_time(int leaves, int arrives) const;
  bool has_limits() const;
};

}  // namespace chepiao
