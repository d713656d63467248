#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "agency/host/commands.h"

// The grammar of the host session: one table. What a command is, what may follow it, what it does
// and what HELP says of it.

namespace chepiao::host {

enum class follows : std::uint8_t {
  separator,  // a blank, a colon, a slash, or nothing: "RTR:..."
  number,     // or a digit at once: "SD1O2"
  anything,   // "RTKQ7F3M"
};
enum class wants : std::uint8_t { nobody, office };  // who has to be signed in

struct verb {
  std::string_view word;
  follows next;
  wants who;
  answer (*run)(turn const&, std::string_view argument);
  std::string_view usage;
  std::string_view en;
  std::string_view zh;
  bool as_typed = false;  // its argument is not put into capitals
};
std::span<verb const> verbs();
verb const* verb_called(std::string_view word);  // null: there is none

// What was typed, command by command: full-width signs made ordinary, prompts taken off. Commands
// stand on lines of their own, or are joined by ^ or |.
std::vector<std::string> commands_in(std::string_view text);

struct recognised {
  verb const* what = nullptr;
  std::string argument;
};
// The longest verb that the command begins with, whatever its case. Refusal: format.
asked<recognised> recognise(std::string_view command);

}  // namespace chepiao::host
