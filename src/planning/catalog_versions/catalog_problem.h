#pragma once

#include <string>
#include <string_view>

#include "platform/base/refusal.h"

namespace chepiao {

// A reason why a bundle cannot be activated.
struct catalog_problem {
  // "timetable", "rules", "quotas", "forecasts", "transfer_times", "sale_times", "invoice_terms" or
  // "settings".
  std::string part;
  std::string field;    // a key, a line ("line 7") or an item of the part; empty: all of it
  std::string code;     // stable: "bad_quotas", "rules_changed" ...
  std::string message;  // English
};

// The engine refuses another currency while tickets, deposits or balances exist.
bool is_currency_refusal(refusal const&);
catalog_problem currency_problem();

// The problem for an error message of a text's reader. Its field is the line that the message
// names.
catalog_problem problem_in_text(std::string part, std::string code, std::string_view message);

}  // namespace chepiao
