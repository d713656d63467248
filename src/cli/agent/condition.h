#pragma once

#include <string>
#include <string_view>

#include "cli/agent/command_words.h"
#include "cli/agent/driver.h"
#include "cli/agent/playbook.h"

namespace chepiao::agent {

bool holds(condition const&, screen const&, command_words const&);

// The value at a JSON pointer as text; "" when there is none.
std::string field_of(screen const&, std::string_view pointer);

// Where the task's passengers stand among the names on the screen: "1/3". "" when one of them is
// missing, or there are two of the name.
std::string places_on(screen const&, command_words const&);
// Of all those names: "1/2/3".
std::string all_places_on(screen const&);

}  // namespace chepiao::agent
