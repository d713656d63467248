#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "platform/base/refusal.h"
#include "retail/watch/watch_job.h"
#include "retail/watch/watch_options.h"

namespace chepiao {

// The delays and cancellations of a job's trains that have not left.
struct watch_disruptions {
  static constexpr auto kTrainsMax = std::size_t{10};
  static constexpr auto kDelayMin = std::chrono::minutes{5};

  std::vector<disrupted_train> trains;  // best liked first
  // Why none of them will do. Only watched_trains_cancelled is final.
  std::optional<refusal_id> obstacle;
};

watch_disruptions disruptions_of(timetable const&,
                                 availability const&,
                                 watch_wish const&,
                                 std::span<watch_option const>,
                                 instant now);

}  // namespace chepiao
