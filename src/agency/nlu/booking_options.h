#pragma once

#include <optional>
#include <string>
#include <vector>

#include "agency/nlu/heard.h"
#include "agency/nlu/question.h"

namespace chepiao::intents {

struct passenger_options {
  std::string type{};
  std::vector<std::string> extras{};
};

// The fare, passenger types and extras of a rail booking, by their codes.
struct booking_options {
  std::string product{};
  // For the named passengers, then the unnamed ones. It may be empty for a single one.
  std::vector<passenger_options> passengers{};
  // The words that became no option, and the question about them.
  std::vector<std::string> unused{};
  std::optional<question> asks{};
};

// Gives an option to a passenger only if the sentence leaves no doubt whose it is.
booking_options booking_options_in(heard const&);

}  // namespace chepiao::intents
