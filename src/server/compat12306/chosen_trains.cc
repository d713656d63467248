#include "server/compat12306/chosen_trains.h"

#include <algorithm>

namespace chepiao::api::wire12306 {

std::vector<chosen_train> chosen_trains_in(keyed_hash const& key,
                                           timetable const& schedule,
                                           std::string_view text) {
  // Either way a token is followed by a mark and one letter, and tokens have neither in them.
  constexpr auto kMarks = std::string_view{"#|,"};
  auto out = std::vector<chosen_train>{};
  while (!text.empty() && out.size() < kChosenMax) {
    auto const token = text.substr(0, text.find_first_of(kMarks));
    text.remove_prefix(std::min(token.size() + 1, text.size()));
    auto const way = stretch_in(key, schedule, token);
    if (!way || text.empty() || kMarks.contains(text.front())) {
      continue;
    }
    out.push_back({.way = *way, .seat = text.front()});
    text.remove_prefix(std::min<std::size_t>(2, text.size()));
  }
  return out;
}

std::string text_of(keyed_hash const& key,
                    timetable const& schedule,
                    std::vector<chosen_train> const& all) {
  auto out = std::string{};
  for (auto const& each : all) {
    out += token_of(key, schedule, each.way);
    out += '#';
    out += each.seat;
    out += '|';
  }
  return out;
}

}  // namespace chepiao::api::wire12306
