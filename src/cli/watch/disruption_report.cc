#include "cli/watch/disruption_report.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "cli/watch/best_seat.h"
#include "cli/watch/order_words.h"

namespace chepiao::upstream {
namespace {

constexpr auto kDelayChangeMin = 5;  // minutes

std::string train_state_message(service_day day, train_row const& train) {
  auto const name = fmt::format("{} {}", train.number, to_text(day));
  if (train.is_cancelled) {
    return coded_message("train_cancelled", name + " 已停运", name + " is cancelled");
  }
  if (train.delay == 0) {
    return coded_message("train_on_time", name + " 已恢复正点", name + " runs on time again");
  }
  auto const is_late = train.delay > 0;
  auto const minutes = std::abs(train.delay);
  auto const leaves = time_of_day_text(train.leaves + train.delay);
  return coded_message(
      is_late ? "train_late" : "train_early",
      fmt::format("{} {} {} 分钟，预计 {} 发车", name, is_late ? "晚点" : "提前", minutes, leaves),
      fmt::format("{} is {} minutes {}, and expected to leave at {}", name, minutes,
                  is_late ? "late" : "early", leaves));
}

}  // namespace

void disruption_report::add(service_day day,
                            wanted_way const& codes,
                            std::vector<train_row> const& trains) {
  auto const watched = trains_watched(with_.wish, day, codes, trains);
  auto const in_time = trains_liked(with_.wish, day, codes, watched);
  auto const usable = std::ranges::count(in_time, false, &train_row::is_cancelled);
  auto const cancelled = std::ranges::count(watched, true, &train_row::is_cancelled);
  round_.usable += static_cast<int>(usable);
  round_.cancelled += static_cast<int>(cancelled);
  round_.late += static_cast<int>(std::ssize(watched) - usable - cancelled);
  for (auto const& train : watched) {
    log_change(day, train);
  }
}

void disruption_report::log_change(service_day day, train_row const& train) {
  auto& known = logged_[fmt::format("{} {} {}", train.number, to_text(day), train.from)];
  if (known.is_cancelled != train.is_cancelled ||
      std::abs(known.delay - train.delay) >= kDelayChangeMin) {
    known = {.delay = train.delay, .is_cancelled = train.is_cancelled};
    with_.note(log_line::step::begun, train_state_message(day, train));
  }
}

void disruption_report::finish_round(bool is_complete) {
  auto const counts = std::exchange(round_, {});
  if (!with_.is_looking()) {
    return;
  }
  if (counts.usable > 0) {
    alerts_.resolve();
  } else if (is_complete && counts.late > 0) {
    alerts_.add({trouble::kind::no_match,
                 coded_message("trains_late", "按预计时刻，已没有车次符合任务的时间要求",
                               "By the expected times, no train meets the job's time limits")});
  } else if (is_complete && counts.cancelled > 0) {
    alerts_.add({trouble::kind::no_match,
                 coded_message("trains_cancelled", "符合条件的车次都已停运，请改选其他车次或日期",
                               "Every matching train is cancelled; allow other trains or dates")});
  }
}

}  // namespace chepiao::upstream
