#pragma once

#include <filesystem>
#include <optional>

#include "platform/base/instant.h"

namespace chepiao::app {

// Where the server's own backups go, and when it makes them.
struct backup_plan {
  std::filesystem::path folder;
  int days_kept = 0;
  int weeks_kept = 0;
  int months_kept = 0;
  std::optional<seconds> daily_at;  // after the operator's midnight; nothing: only on request
  bool is_default = false;          // nobody has chosen it, so it must not get in the way
};

}  // namespace chepiao::app
