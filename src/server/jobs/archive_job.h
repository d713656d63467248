#pragma once

#include <filesystem>
#include <stop_token>
#include <string>

#include "platform/base/instant.h"
#include "platform/journal/archived_log.h"

// The daily job "archive": docs/operations/backup-and-recovery.md.

namespace chepiao::app {

struct archive_run {
  std::filesystem::path data_folder;
  journal::archived_log& sales;
  journal::archived_log* agencies;  // null: there are none
  instant now;
  int base_days = 0;  // between two bases
  std::stop_token stop{};
};

// Returns what it did. Throws storage_error and what the journals throw.
std::string archive_journals(archive_run const&);

}  // namespace chepiao::app
