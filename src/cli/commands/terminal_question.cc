#include "cli/commands/terminal_question.h"

#include <iostream>
#include <stdexcept>
#include <string>

#include <fmt/format.h>
#include <unistd.h>

#include "platform/text/ascii.h"

namespace chepiao::app {

std::optional<bool> ask_on_terminal(std::string_view question) {
  if (::isatty(STDIN_FILENO) != 1 || ::isatty(STDERR_FILENO) != 1) return std::nullopt;
  for (auto line = std::string{};;) {
    fmt::print(stderr, "{} [y/n] ", question);
    if (!std::getline(std::cin, line)) throw std::runtime_error{"the question was not answered"};
    auto const answer = lower_case(trim(line, kWhitespace));
    if (answer == "y" || answer == "yes" || answer == "是") return true;
    if (answer == "n" || answer == "no" || answer == "否") return false;
  }
}

}  // namespace chepiao::app
