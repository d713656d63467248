#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/crypto/keyed_hash.h"
#include "server/compat12306/tokens.h"

namespace chepiao::api::wire12306 {

// A train to wait for, and in which kind of seat.
struct chosen_train {
  ticket_stretch way;
  char seat = 0;  // letter
  friend bool operator==(chosen_train const&, chosen_train const&) = default;
};

// "secretStr#O|secretStr#M|" (secretList), or "secretStr,O#secretStr,M#" (plans): best liked first.
// What was not offered here, or not for a seat, is left out. At most kChosenMax.
std::vector<chosen_train> chosen_trains_in(keyed_hash const&, timetable const&, std::string_view);

// As many as an order may wait for: sale_limits::waitlist.wishes_per_request_max of 12306.
inline constexpr auto kChosenMax = std::size_t{60};

// As a secretList.
std::string text_of(keyed_hash const&, timetable const&, std::vector<chosen_train> const&);

}  // namespace chepiao::api::wire12306
