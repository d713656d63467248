#include "catalog/import/run_defect.h"

#include <fmt/format.h>

#include "catalog/timetable/builder.h"

namespace chepiao {

std::string run_defect_text(std::string_view defect,
                            std::span<call const> calls,
                            std::string_view file,
                            std::span<std::uint64_t const> lines) {
  if (defect == "too_few_calls" || defect == "too_many_calls") {
    return fmt::format("a service needs 2 to {} stops, and {} has {} for it",
                       timetable_builder::kCallsMax, file, calls.size());
  }
  auto latest = std::int32_t{0};
  for (auto i = std::size_t{0}; i < calls.size(); ++i) {
    if (calls[i].arrives_s == kNoTime && calls[i].departs_s == kNoTime) {
      return fmt::format("the stop at {}:{} has no time", file, lines[i]);
    }
    for (auto const time : {calls[i].arrives_s, calls[i].departs_s}) {
      if (time > timetable_builder::kLatestTimeS) {
        return fmt::format("the time at {}:{} is more than 14 days after the start", file,
                           lines[i]);
      }
      if (time != kNoTime && time < latest) {
        return fmt::format("the time at {}:{} is earlier than the one before it", file, lines[i]);
      }
      latest = time == kNoTime ? latest : time;
    }
  }
  return std::string{defect};
}

}  // namespace chepiao
