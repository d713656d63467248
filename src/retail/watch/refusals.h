#pragma once

#include "platform/base/refusal.h"

// The reasons for which a watch job is stopped, or finds no train for now.
namespace chepiao::refusal_code {

inline constexpr auto kWatch = std::to_array<refusal_row>({
    {"watched_station_unknown", 409, "时刻表已更新，任务中的车站已不存在或不再唯一",
     "The timetable has changed, and a station of this job is now unknown or ambiguous"},
    {"watched_trains_removed", 409, "时刻表已更新，已没有符合任务条件的班次",
     "The timetable has changed, and no departure matches this job any more"},
    {"watched_trains_cancelled", 409, "符合任务条件的班次都已停运",
     "Every departure that matches this job is cancelled"},
    {"watched_trains_left", 409, "符合任务条件的班次都已发车",
     "Every departure that matches this job has left"},
    {"watched_trains_not_running", 409, "符合任务条件的班次目前都报告停运",
     "Every departure that matches this job is reported as not running"},
    {"watched_trains_late", 409, "按预计时刻，已没有班次符合任务的时间要求",
     "By the expected times, no departure meets this job's time limits"},
    {"watched_passengers_ticketed", 409, "所有乘车人都已有该行程的车票",
     "Every passenger already has a ticket for this journey"},
});

inline constexpr auto watched_station_unknown = refusal_id{kWatch, "watched_station_unknown"};
inline constexpr auto watched_trains_removed = refusal_id{kWatch, "watched_trains_removed"};
inline constexpr auto watched_trains_cancelled = refusal_id{kWatch, "watched_trains_cancelled"};
inline constexpr auto watched_trains_left = refusal_id{kWatch, "watched_trains_left"};
inline constexpr auto watched_trains_not_running = refusal_id{kWatch, "watched_trains_not_running"};
inline constexpr auto watched_trains_late = refusal_id{kWatch, "watched_trains_late"};
inline constexpr auto watched_passengers_ticketed =
    refusal_id{kWatch, "watched_passengers_ticketed"};

}  // namespace chepiao::refusal_code
