#pragma once

#include <optional>
#include <string_view>

namespace chepiao::app {

// Asks until the answer is yes or no, so that Enter decides nothing. Nothing if the program does
// not run on a terminal. Throws std::runtime_error if the input ends.
std::optional<bool> ask_on_terminal(std::string_view question);

}  // namespace chepiao::app
