#pragma once

#include <string>
#include <string_view>

#include "agency/dispatch/command.h"

// What the words of an agency_story mean. All throw std::invalid_argument for words they do not
// know.

namespace chepiao::test {

bool is_task_name(std::string_view);      // "T17"
bool is_terminal_name(std::string_view);  // "P3"
agency::task_id task_called(std::string const&);
agency::terminal_id terminal_called(std::string const&);
agency::task_type type_called(std::string const&);
agency::report_task::outcome outcome_called(std::string const&);
agency::settle_task::verdict verdict_called(std::string const&);
std::string_view state_text(agency::task_state);
std::string_view standing_text(agency::report_standing);

agency::fine_units amount_of(std::string const& yuan);  // "553.00"
std::string amount_text(agency::fine_units);

void set_term(agency::terminal_terms&, std::string const& name_and_value);  // "slots=2"
void set_wish(agency::accept_task&, std::string const& name, std::string const& value);

}  // namespace chepiao::test
