#pragma once

#include <string>

// The formations.toml of the neutral presets. Each formation is the built-in one of that name, so
// a timetable that uses only these has the same seats with either text.

namespace chepiao {

inline constexpr char kRoadFormations[] = R"toml(
[[class]]
code = "seat"
zh = "座位"
en = "Seat"

[[coach]]
type = "BUS45"
blocks = [
  { class = "seat", letters = "AB-CD", rows = 10 },
  { class = "seat", letters = "ABCDE", first_row = 11, rows = 1 },
]
[[coach]]
type = "BUS49"
blocks = [
  { class = "seat", letters = "AB-CD", rows = 11 },
  { class = "seat", letters = "ABCDE", first_row = 12, rows = 1 },
]

[[formation]]
name = "bus45"
coaches = ["BUS45"]
[[formation]]
name = "bus49"
coaches = ["BUS49"]

[[rule]]
kind = "bus"
formation = "bus49"
)toml";

inline std::string coach_preset_formations() {
  return std::string{"default = \"bus49\"\n"} + kRoadFormations;
}

// With the buses, for replacement services and mixed networks.
inline std::string rail_preset_formations() {
  return std::string{"default = \"standard\"\n"} + kRoadFormations + R"toml(
[[class]]
code = "first"
zh = "一等座"
en = "First class"
[[class]]
code = "second"
zh = "二等座"
en = "Second class"
[[class]]
code = "standard"
zh = "普通座"
en = "Standard"

[[coach]]
type = "FIRST"
blocks = [{ class = "first", letters = "A-CD", rows = 16 }]
[[coach]]
type = "SECOND"
blocks = [{ class = "second", letters = "AB-CD", rows = 20 }]
[[coach]]
type = "STD"
blocks = [{ class = "standard", letters = "AB-CD", rows = 20 }]

[[formation]]
name = "standard"
coaches = ["STD", "STD", "STD", "STD", "STD", "STD"]
)toml";
}

}  // namespace chepiao
