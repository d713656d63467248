#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "identity/audit_log/logbook_chain.h"
#include "platform/base/expiry.h"
#include "platform/base/ids.h"

namespace chepiao {

struct store_definition;
store_definition audit_log_store();

// What staff did, in order: DIR/logbook.db. Each entry is sealed with the one before it, and
// DIR/logbook.end holds a checkpoint of the newest, so that an entry that was changed, taken out or
// cut off at the end is noticed. Both files put back as they once were, and what is made anew by
// whoever has the key, is noticed with a checkpoint that was kept elsewhere. Any thread; durable
// when write() returns. On PostgreSQL the checkpoint is a row, committed with the entry.
class logbook {
 public:
  // Creates both. Throws sql::error, std::system_error, and std::runtime_error if recent entries
  // (audit_scope::recent) were changed or removed, or the key is another: going on would hide that.
  logbook(std::filesystem::path const& data_folder, digest256 const& key);
  ~logbook();

  // Gives the entry its number.
  void write(logbook_entry);
  // A consistent copy while others write; the folder exists and has none. Throws sql::error,
  // std::system_error.
  void backup_to(std::filesystem::path const& folder);
  // Of the newest entry: logbook/checkpoint.h.
  std::string checkpoint();
  // Those below `before`, newest first.
  std::vector<logbook_entry> read(std::uint64_t before, std::size_t limit);
  // Deletes the oldest expired entries, but never the newest entry. An authenticated marker takes
  // the place of the last one, so the rest can still be verified. Throws sql::error, and
  // std::runtime_error instead of deleting the evidence of a change.
  expiry_result delete_expired(expiry_request const&);

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

// Copies the logbook of a folder nobody writes to, whole or not; nothing when there is none. Throws
// sql::error, std::system_error.
void copy_logbook(std::filesystem::path const& from, std::filesystem::path const& to);

// The content of logbook.end, or of the row that replaces it in a mounted folder; empty if there is
// none. For moving the log between back ends. Both throw sql::error, std::system_error.
std::string read_logbook_end(std::filesystem::path const& data_folder);
// The log's tables must exist.
void write_logbook_end(std::filesystem::path const& data_folder, std::string const& content);

// How much of the chain is checked. Memory is bounded either way.
enum class audit_scope : std::uint8_t {
  all,
  recent,  // the 1,000 entries up to the signed end, and any after it
};

// What is wrong with the logbook of a folder, with the number of the entry; nothing when all is
// well or there is none. `kept`: checkpoints that lay elsewhere. They vouch for all earlier
// entries, so with one the whole chain is checked. Changes nothing.
std::optional<std::string> flaw_of_logbook(std::filesystem::path const& data_folder,
                                           digest256 const& key,
                                           std::span<std::string const> kept = {},
                                           audit_scope = audit_scope::all);

}  // namespace chepiao
