#pragma once

#include <filesystem>
#include <mutex>
#include <string_view>

#include "platform/db/sql.h"
#include "platform/db/store_definition.h"
#include "platform/journal/journal.h"

namespace chepiao::event_stream {

store_definition event_cursors_store();

struct cursor {
  journal::position delivered{};  // the last row whose events were all acknowledged
  digest256 first_row{};          // its hash tells a restored journal from another one
};

// Repository of each destination's cursor, in events.db. Any thread; every call blocks and may
// throw sql::error.
class cursor_store {
 public:
  explicit cursor_store(std::filesystem::path const& data_folder);

  // The start of the journal for a new destination.
  cursor load(std::string_view destination);
  void save(std::string_view destination, cursor const&);

 private:
  std::mutex mutex_;
  sql::connection db_;
};

}  // namespace chepiao::event_stream
