#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "identity/audit_log/logbook_chain.h"

namespace chepiao {

// Conditions on the audit log's entries.
struct audit_query {
  std::optional<account_id> who{};  // has an index
  std::string path_part{};          // occurs in `what`
  std::optional<bool> is_refused{};
  std::optional<instant> from{};
  std::optional<instant> until{};
  std::uint64_t before = 0;  // an entry's number; 0: start with the newest
  std::size_t limit = 50;
  std::size_t examined_max = 50'000;
  std::function<bool(logbook_entry const&)> accepts;  // a further condition
  std::vector<std::string> mentions{};  // one of these ids or references occurs in the entry
  // Also finds the snapshots before each action, and the actions that have no outcome.
  bool joins_entries = false;
};

// It may be short, or even empty, and still have a `next`.
struct audit_page {
  std::vector<logbook_entry> entries{};              // newest first
  std::map<std::uint64_t, std::string> snapshots{};  // by the number of the outcome's entry
  std::uint64_t next = 0;                            // for `before`; 0: all entries were examined
};

// Uses a connection of its own, so writers do not wait for it. Throws sql::error.
audit_page search_audit_log(std::filesystem::path const& data_folder, audit_query const&);

}  // namespace chepiao
