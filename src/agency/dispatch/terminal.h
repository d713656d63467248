#pragma once

#include <bitset>
#include <cstdint>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"
#include "platform/base/ids.h"

namespace chepiao::agency {

enum class terminal_mode : std::uint8_t {
  active,
  quiet,     // finishes what it has and is given nothing
  disabled,  // is not served
};

// The accounts that a terminal is assigned to; 0: nobody.
struct terminal_assignment {
  account_id administrator{};
  account_id user{};  // takes the terminal out of its office's shared pool
  friend bool operator==(terminal_assignment const&, terminal_assignment const&) = default;

  bool is_empty() const { return *this == terminal_assignment{}; }
  bool names(account_id who) const { return who == administrator || who == user; }
  // Whether it runs that account's tasks. Whoever has terminals assigned in an office uses only
  // those there.
  bool serves(account_id who, bool has_assigned_in_office) const {
    return has_assigned_in_office ? names(who) : user == account_id{};
  }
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
  terminal_assignment assigned{};
  feature_set features{};  // as its program declared when it last registered
  friend bool operator==(terminal_terms const&, terminal_terms const&) = default;

  bool has_features(feature_set needed) const { return (needed & ~features).none(); }
};

}  // namespace chepiao::agency
