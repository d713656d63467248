#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/timetable/timetable.h"

namespace chepiao::intents {

// A station or city at the start of a text.
struct place_read {
  std::vector<std::string> names{};  // of all that it may mean, each as resolve_place() takes it
  std::size_t length = 0;            // in bytes; 0: there is none
};

// Reads the longest place that begins a lower-case text: "上海虹桥站", "shanghai hongqiao",
// "st. gallen". Where a place must stand, initials ("bj") and typing errors ("shangai") count too.
place_read read_place(timetable const&, std::string_view text, bool must_be_place);

}  // namespace chepiao::intents
