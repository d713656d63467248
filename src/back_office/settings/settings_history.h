#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <boost/json/array.hpp>

#include "back_office/records/back_office_db.h"
#include "planning/catalog_versions/catalog_service.h"

// The history of the operator's settings. It is derived from the catalog versions, whatever made
// them, and stored so that it outlasts them.

namespace chepiao {

struct settings_history_entry {
  std::int64_t version = 0;
  instant at{};
  // Empty if the versions before this one were removed unread, so that any of them may be the
  // cause.
  std::string source;
  std::optional<account_id> author;
  std::string comment;
  boost::json::array changes;  // as setting_changes()
};

// Reads the versions that it has not seen yet. Slow: call it on the catalog service's thread.
void update_settings_history(catalog_service const&, back_office_db&);

// The entries before that version, newest first.
std::vector<settings_history_entry> read_settings_history(back_office_db&,
                                                          std::int64_t before_version,
                                                          std::size_t limit);

}  // namespace chepiao
