#pragma once

#include <cstddef>
#include <map>
#include <optional>

#include "agency/dispatch/task_row.h"

namespace chepiao::agency {

// Bookings whose tickets a remembered task has paid for. The same tickets must not be paid for
// again.
class ticketed_bookings {
 public:
  // Of any task that is over: most leave no trace here.
  void add(task_row const&);
  void remove(task_row const&);  // requires that it was added
  // When the tickets of the booking that a task is about were paid for, the last time.
  std::optional<instant> paid_at(task_row const&) const;

  friend bool operator==(ticketed_bookings const&, ticketed_bookings const&) = default;

 private:
  struct payments {
    std::size_t count = 0;
    instant last{};
    friend bool operator==(payments const&, payments const&) = default;
  };
  std::map<locator, payments> all_;
};

}  // namespace chepiao::agency
