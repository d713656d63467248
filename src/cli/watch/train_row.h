#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/watch/seat_kinds.h"

namespace chepiao::upstream {

// Seats that a train has left, of one class.
struct seats_left {
  seat_kind const* kind = nullptr;
  int count = 0;
  int tenths = 0;  // of a yuan, for an adult; 0: not told
};
inline constexpr auto kPlenty = 1'000;  // told as "有"

// One of the trains of a journey with a change, as its order names it.
struct train_part {
  std::string number;
  std::string id;
  std::string day;   // 2026-12-24, on which one gets on
  std::string from;  // station codes
  std::string to;
  std::string left;  // leftTicketStr
  std::string location;
  std::vector<std::string> other_numbers = {};  // of the same run
};

// One train of a search: a line of 57 fields, of which these matter.
struct train_row {
  std::string secret;  // shows the host which train is chosen; still escaped
  std::string id;      // 24000000G10L
  std::string number;  // G1
  std::string from;    // station codes
  std::string to;
  int leaves = 0;           // minutes of the day
  int takes = 0;            // minutes
  std::string leaves_text;  // 09:00
  std::string location;
  bool is_open = false;   // can be bought now
  bool may_wait = false;  // has a waitlist
  std::string why;        // what the button says instead
  std::vector<seats_left> seats;
  std::vector<train_part> parts = {};  // of a journey with a change; else none
  std::string purpose = "ADULT";       // for whom the seats are: "0X00" students
  std::vector<std::string> other_numbers = {};  // of the same run
  int delay = 0;  // minutes, negative if it is early; only chepiao servers say so
  bool is_cancelled = false;
};

// Nothing for a line of another form.
std::optional<train_row> read_train_row(std::string_view line);
// The other numbers of the run listed as `number`. 12306 puts the number at the first station into
// the train's id; chepiao lists all of them ("K101/K104").
std::vector<std::string> other_numbers_of(std::string_view number,
                                          std::string_view id,
                                          std::string_view listed);
std::string plain_secret(train_row const&);
// `told`: what stands there about a class, nothing where the train has none of it.
std::vector<seats_left> read_seats(std::function<std::string(seat_kind const&)> const& told,
                                   std::string_view prices);

}  // namespace chepiao::upstream
