#pragma once

#include "platform/base/refusal.h"

// The reasons for which a watch job is stopped after a change of timetable.
namespace chepiao::refusal_code {

inline constexpr auto kWatch = std::to_array<refusal_row>({
    {"watched_station_unknown", 409, "时刻表已更新，任务中的车站已不存在或不再唯一",
     "The timetable has changed, and a station of this job is now unknown or ambiguous"},
    {"watched_trains_removed", 409, "时刻表已更新，已没有符合任务条件的班次",
     "The timetable has changed, and no departure matches this job any more"},
});

inline constexpr auto watched_station_unknown = refusal_id{kWatch, "watched_station_unknown"};
inline constexpr auto watched_trains_removed = refusal_id{kWatch, "watched_trains_removed"};

}  // namespace chepiao::refusal_code
