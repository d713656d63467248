#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "platform/base/service_day.h"

// The rule for which backups stay. It needs only the day of each, which runs from one scheduled
// time to the next. So a day's first backup is the scheduled one, or stands in for one that failed.

namespace chepiao::app {

inline constexpr auto kExtraBackupsKept = 3;

// For how many days, weeks and months the first backup stays. Only those that have one count, so a
// pause deletes nothing.
struct generation_counts {
  int days = 0;
  int weeks = 0;
  int months = 0;
};

// The longest reason to keep a backup. An extra one is a further backup of its day: the newest few
// stay, for as long as their day does.
enum class backup_generation : std::uint8_t { extra, daily, weekly, monthly };

struct backup_verdict {
  backup_generation generation{};
  bool is_kept = false;
};

// A verdict for each backup, given their days, newest first. Those after `today` are from a wrong
// clock: they stay, and take no other's place.
std::vector<backup_verdict> assign_generations(std::span<service_day const> days,
                                               service_day today,
                                               generation_counts);

}  // namespace chepiao::app
