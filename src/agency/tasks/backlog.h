#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "agency/dispatch/event.h"
#include "agency/tasks/books_gate.h"
#include "platform/base/instant.h"
#include "platform/db/sql.h"
#include "platform/journal/journal.h"

namespace chepiao::bureau {

class book_fold;

// Rows of the journal that the books do not have yet. One task changes some twenty pages of them,
// and the next one mostly the same: in a rush many rows are entered in one transaction
// (docs/internals/adr/0013). The writer's thread only.
class backlog {
 public:
  // `lag`: by the machine's own clock, between two transactions that nobody has called for.
  backlog(sql::connection&, book_fold&, books_gate&, milliseconds lag);

  void add(journal::position const& row, std::vector<agency::record>);
  void about_to_tell();  // from now on readers wait for what is here
  // How long they may wait still; nothing: there are none.
  std::optional<milliseconds> patience() const;
  bool is_due() const { return patience() == milliseconds{0}; }
  // Enters all, does `more` in the same transaction and tells the news. Not flushed: what a power
  // cut takes is made again from the journal. Throws sql::error; nothing has changed then.
  void enter(std::span<std::move_only_function<void()>> more = {});

 private:
  struct row {
    journal::position at;
    std::vector<agency::record> records;
  };

  sql::connection& db_;
  book_fold& books_;
  books_gate& gate_;
  milliseconds lag_;
  std::vector<row> rows_;
  std::size_t events_ = 0;
  std::chrono::steady_clock::time_point due_at_{};
};

}  // namespace chepiao::bureau
