#pragma once

#include <bitset>
#include <cstdint>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"

namespace chepiao::agency {

enum class terminal_mode : std::uint8_t {
  active,
  quiet,     // finishes what it has and is given nothing
  disabled,  // is not served
};

struct terminal_terms {
  office_no office{};
  terminal_group group{};
  std::bitset<kTaskTypes> types{0xFF};  // what it can do
  std::uint8_t slots = 1;               // tasks at the same time, 1 to 16; a host session does one
  std::uint8_t queue_max = 2;           // assigned and not yet taken, 1 to 100
  std::uint8_t weight = 10;             // of load_balance, 1 to 100: twice as much, twice as many
  terminal_mode mode{};
  // Only polls and reports. It cannot renew a lease or verify, so a write whose outcome is unknown
  // goes to a person.
  bool is_simple = false;
  friend bool operator==(terminal_terms const&, terminal_terms const&) = default;
};

}  // namespace chepiao::agency
