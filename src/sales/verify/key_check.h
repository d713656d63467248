#pragma once

#include <cstdint>
#include <deque>
#include <tuple>

#include "sales/event/record.h"
#include "sales/verify/findings.h"
#include "sales/verify/row_index.h"

namespace chepiao {

// A command is decided once: its identity appears once until it is forgotten, oldest first.
class key_check {
 public:
  // Returns the key's number, counted from 1; 0 if it is in use.
  std::uint64_t use(command_identity const&, instant at, findings&);
  void correct_time(instant);
  void forget(keys_forgotten const&, instant at, findings&);
  std::size_t size() const { return in_order_.size(); }
  bool is_remembered(std::uint64_t number) const { return number >= first_number_; }

  static auto members(auto& self) {
    auto& [in_order, first_number, numbers, forgotten_up_to] = self;
    return std::tie(in_order, first_number, numbers, forgotten_up_to);
  }

 private:
  struct used {
    instant at{};
    command_id id;
  };
  std::deque<used> in_order_;
  std::uint64_t first_number_ = 1;  // of the front
  row_index numbers_;               // of the low 32 bits of each number
  instant forgotten_up_to_{instant::min()};
};

}  // namespace chepiao
