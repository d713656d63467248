#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "identity/audit_log/logbook_chain.h"

namespace chepiao {

// Conditions on the audit log's entries that have an outcome.
struct audit_query {
  std::string path_part{};  // occurs in `what`
  std::optional<bool> is_refused{};
  std::optional<instant> from{};
  std::optional<instant> until{};
  std::uint64_t before = 0;  // an entry's number; 0: start with the newest
  std::size_t limit = 50;
  std::function<bool(logbook_entry const&)> accepts;  // a further condition
};

// The matching entries, newest first and without `asked`. Uses a connection of its own, so writers
// do not wait for it. Throws sqlite::error.
std::vector<logbook_entry> search_audit_log(std::filesystem::path const& data_folder,
                                            audit_query const&);

}  // namespace chepiao
