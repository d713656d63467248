#pragma once

#include <string>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// The name of a station for English pages, tickets and messages: its `name_en`; for a Chinese
// station without one, a name derived from its pinyin ("Xi'an North"); otherwise its own name.
std::string english_name(station const&);

// The name derived from a Chinese station's pinyin; empty when it has none.
std::string derived_name(station const&);

// The name of the station's city, derived from the station's pinyin: "Hangzhou" for 杭州东. Empty
// unless the station has pinyin and its name begins with that of its city.
std::string derived_city_name(station const&);

}  // namespace chepiao
