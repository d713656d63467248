#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>

namespace chepiao::intents {

// A date with its year, read from the start of a text. Unlike a service_day it may be before 1970,
// as birthdays are.
struct dated_match {
  std::chrono::year_month_day date{};
  std::size_t length = 0;     // in bytes; 0: no match
  bool is_ambiguous = false;  // 12/03/1985, whose `date` is not set
};

// Reads from a lower-case text: "1965-03-07", "二零一八年五月一日", "20180501", "1 may 2018",
// "may 1st, 2018", "01may18". A two-digit year is at most one after `this_year`.
dated_match read_dated(std::string_view text, std::chrono::year this_year);

// "1965-03-07"
std::string iso_date(std::chrono::year_month_day);

}  // namespace chepiao::intents
