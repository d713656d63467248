#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "agency/dispatch/book.h"

namespace chepiao::agency {

// What one terminal is given, task after task, before anything of it has happened. Its own queue
// and the line at its office are one to it: whoever's turn it is comes first, so that a queue that
// filled up with one user's tasks keeps nobody else waiting. Borrows the book.
class picker {
 public:
  picker(book const&, terminal_row const&);

  struct pick {
    task_row const* task = nullptr;
    bool was_queued = false;
  };
  // To be begun now: it is a turn of its user.
  std::optional<pick> take();
  // From its own queue only.
  std::optional<pick> take_queued();
  // To wait in its queue, after so many that it has. What others should begin first stays in line.
  std::optional<pick> keep(std::size_t after);

 private:
  std::uint64_t turn_of(account_id, std::uint64_t) const;
  std::optional<turn> first_queued() const;
  std::optional<turn> first_in_line() const;
  pick picked(turn const&, bool was_queued);
  void charge(task_row const&);
  bool is_gone(task_id) const;

  book const& book_;
  terminal_row const& terminal_;
  fair_line const* line_;
  std::vector<door> doors_;
  std::vector<task_id> gone_;  // picked already
  std::size_t gone_from_line_ = 0;
  std::uint64_t now_ = 0;
  std::vector<std::pair<account_id, std::uint64_t>> turns_;  // of those who have had one
};

}  // namespace chepiao::agency
