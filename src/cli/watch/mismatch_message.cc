#include "cli/watch/mismatch_message.h"

#include <utility>

#include <fmt/format.h>

#include "cli/watch/trouble.h"

namespace chepiao::upstream {
namespace {

std::optional<std::string> unmatched_trains_message(match_tally const& tally) {
  auto const trains = fmt::format("{}", fmt::join(tally.unmatched_trains(), ", "));
  if (trains.empty()) {
    return std::nullopt;
  }
  return coded_message(
      "trains", fmt::format("所选区间和日期没有车次 {}，请检查车次号", trains),
      fmt::format("No train on this route and these dates matches {}; check the number", trains));
}

}  // namespace

std::optional<std::string> mismatch_message(match_tally const& tally) {
  switch (tally.obstacle()) {
    case watch_criterion::route:
    case watch_criterion::date:
      return coded_message("ways", "所选日期这些车站之间没有列车，请检查车站和日期",
                           "No train runs between these stations on these dates; check them");
    case watch_criterion::trains:
      // Each number may be listed, but only on a journey whose other train is not wanted.
      return unmatched_trains_message(tally).value_or(
          coded_message("trains", "没有只乘所选车次的行程，请增加车次",
                        "No journey uses only these trains; allow more of them"));
    case watch_criterion::excluded_trains:
      return coded_message("not_trains", "符合条件的车次都已被排除，请减少排除的车次",
                           "Every matching train is excluded; exclude fewer");
    case watch_criterion::window:
      return coded_message(
          "leaves_from", "该时段内没有符合条件的车次，请放宽发车时段",
          "No matching train leaves between leaves_from and leaves_until; widen the window");
    case watch_criterion::arrival:
      return coded_message("arrives_by", "符合条件的车次都晚于最晚到达时间，请放宽限制",
                           "Every matching train arrives after arrives_by; allow a later arrival");
    case watch_criterion::duration:
      return coded_message("minutes_max", "符合条件的车次都超过所设的全程时长，请放宽限制",
                           "Every matching train takes longer than the limit; raise it");
    case watch_criterion::classes:
      return coded_message("classes", "符合条件的车次都没有所选席别，请选择其他席别",
                           "No matching train has these classes; choose another");
    case watch_criterion::price:
      return coded_message("price_max", "符合条件的车次都高于票价上限或未公布票价，请提高上限",
                           "No matching train has a listed price within the limit; raise it");
    case watch_criterion::none:
      return unmatched_trains_message(tally);
  }
  std::unreachable();
}

std::optional<std::string> exclusions_message(match_tally const& tally) {
  auto const entries = fmt::format("{}", fmt::join(tally.unmatched_exclusions(), ", "));
  if (entries.empty()) {
    return std::nullopt;
  }
  return coded_message(
      "not_trains", fmt::format("“{}”不是车次号，没有排除任何列车，请改写为 G1 或 G*", entries),
      fmt::format("'{}' is not a train number and excludes nothing; write it as G1 or G*",
                  entries));
}

}  // namespace chepiao::upstream
