#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "agency/tasks/money_desk.h"

namespace chepiao::reports {

// A user's entries of some time, oldest first. The books hand them out newest first: so the pages'
// places are noted on the way back, and each is read again on the way forth. What is entered
// meanwhile is left out.
class entry_pages {
 public:
  entry_pages(bureau::money_desk const&, account_id, instant from, instant until);

  // Null after the last.
  bureau::entry_row const* next();

 private:
  void look_back();
  void read(std::uint64_t before);

  bureau::money_desk const* desk_;
  account_id user_;
  bureau::time_span within_;
  std::optional<std::vector<std::uint64_t>> places_{};  // of pages yet to come, the oldest last
  std::vector<bureau::entry_row> now_{};                // the next one last
  std::optional<bureau::entry_row> told_{};
};

}  // namespace chepiao::reports
