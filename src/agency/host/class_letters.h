#pragma once

#include <array>
#include <optional>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"

namespace chepiao::host {

// One sign for each place class of a timetable, those that rail agencies know where there are any:
// 9 business, M first, O second, 4 soft sleeper ... W is a place to stand, in whichever class
// allows it.
class class_letters {
 public:
  explicit class_letters(timetable const&);

  // '?' for one that has none: there are more classes than signs.
  char of(place_class_id) const;
  std::optional<place_class_id> find(char letter) const;

  static constexpr auto kStanding = 'W';

 private:
  std::vector<char> letters_;
};

}  // namespace chepiao::host
