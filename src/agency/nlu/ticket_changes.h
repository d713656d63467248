#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "agency/nlu/heard.h"
#include "agency/nlu/question.h"

// Sentences that change a rail ticket.

namespace chepiao::intents {

// Makes verbs of 改签, and of 改 where a PNR and a new ride leave it no other meaning.
void mark_ticket_changes(heard&);

// A sentence without the date, train and class of the old ride: the G1 of "G1改签到G3".
struct new_ride_text {
  std::string remaining{};  // with spaces where those words were
  std::vector<std::string> old_ride{};
};
new_ride_text without_old_ride(heard const&);

// What stands against the token at `i` in a change. For check_write().
std::optional<doubt> doubt_in_change(std::size_t i, heard const&);

// What was said of the new ride and is no parameter of a change: the 高铁 of "改签到明天的高铁".
std::vector<std::string> unused_in_change(heard const&);

}  // namespace chepiao::intents
