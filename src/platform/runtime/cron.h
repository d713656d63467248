#pragma once

#include <bitset>
#include <optional>
#include <string_view>

#include "platform/base/instant.h"

namespace chepiao::bureau {

// The clocks of the world, by their IANA names.
class time_zones {
 public:
  virtual ~time_zones() = default;
  // From UTC at that moment; nothing when there is no such zone.
  virtual std::optional<seconds> offset(std::string_view zone, instant) const = 0;
};

// Times that repeat, as cron writes them: minute, hour, day of the month, month, day of the week
// ("30 8 * * 1-5"); with lists, ranges and steps, in numbers. 0 and 7 are Sunday. When both days
// are given, either will do.
class cron {
 public:
  static std::optional<cron> parse(std::string_view);

  // The first such time after this one. A time that the clocks jump over comes as much later; one
  // that comes twice counts the first time. Nothing: none within eight years, or no such zone.
  std::optional<instant> next(instant after, std::string_view zone, time_zones const&) const;

 private:
  bool has_day(std::chrono::sys_days) const;

  std::bitset<60> minutes_;
  std::bitset<24> hours_;
  std::bitset<32> days_;
  std::bitset<13> months_;
  std::bitset<7> weekdays_;
  bool is_any_day_ = false;
  bool is_any_weekday_ = false;
};

}  // namespace chepiao::bureau
