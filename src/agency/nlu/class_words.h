#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "agency/nlu/proposal.h"

namespace chepiao::intents {

// What people call the place classes of a timetable.
class class_words {
 public:
  explicit class_words(surroundings const&);

  struct found {
    std::string sign{};      // as hosts call it: "O"
    std::size_t length = 0;  // bytes that it takes; 0: there is none
  };
  // In front of a text in small letters: "二等座", "二等", "second class", "无座".
  found read(std::string_view) const;

 private:
  std::vector<std::pair<std::string, std::string>> words_;  // with their signs, the longest first
};

}  // namespace chepiao::intents
