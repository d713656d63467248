#pragma once

#include <optional>

#include "agency/nlu/heard.h"
#include "agency/nlu/question.h"

namespace chepiao::intents {

// The guard against taking a sender, an addressee or a signature for a passenger. The passengers of
// a write stand together in one list. Returns the question to ask if names stand in separate
// places, or one stands where people greet and sign.
std::optional<question> check_name_places(heard const&, bool is_new_booking);

}  // namespace chepiao::intents
