#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <vector>

#include "platform/db/sql.h"
#include "sales/read_model/notice.h"
#include "sales/read_model/outside_step.h"

namespace chepiao {

// Forward reader of all accounts' notices and booking steps in the order store. Their
// numbers follow from the journal, so a position also holds on another node and after a rebuild.
// One thread at a time. Throws sql::error.
class notice_log {
 public:
  struct position {
    std::int64_t notice = 0;
    std::int64_t step = 0;
    friend bool operator==(position const&, position const&) = default;
  };

  explicit notice_log(std::filesystem::path const& data_folder);

  // The last of each that came before this time.
  position position_at(instant);
  // Oldest first.
  std::vector<notice> notices_after(std::int64_t number, std::size_t limit);
  std::vector<outside_step> steps_after(std::int64_t number, std::size_t limit);

 private:
  sql::connection db_;
};

}  // namespace chepiao
