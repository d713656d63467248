#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "catalog/timetable/timetable.h"

namespace chepiao::intents {

// What people call the stations of a timetable and their cities.
class place_words {
 public:
  explicit place_words(timetable const&);

  // Names of stations or cities that it may mean, and how many bytes it takes; 0: there is none.
  struct found {
    std::vector<std::string> names{};
    std::size_t length = 0;
  };
  // In front of a text in small letters: "上海虹桥", "苏洲" (for 苏州), "shanghai hongqiao",
  // "beijing south". Where a place must stand, also "bj" and "shangai".
  found read(std::string_view, bool must_be_place) const;

 private:
  using table = std::unordered_map<std::string, std::vector<std::string>>;

  found read_chinese(std::string_view) const;
  found read_latin(std::string_view, bool must_be_place) const;
  found nearly(std::string_view word) const;

  table names_;
  table initials_;
  std::size_t longest_ = 0;
};

}  // namespace chepiao::intents
