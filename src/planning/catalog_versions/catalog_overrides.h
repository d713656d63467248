#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planning/catalog_versions/selling_settings.h"
#include "platform/base/instant.h"

namespace chepiao {

// What a server's flags and files lay over every catalog version for one run. Stations are named by
// code, and those that a version lacks are skipped.
struct catalog_overrides {
  struct transfer_time {
    std::string from;
    std::string to;
    std::optional<seconds> least;  // none: no transfer
  };

  selling_settings settings{};
  std::optional<std::string> quotas{};                         // DIR/quotas.toml
  std::optional<std::string> invoice_terms{};                  // DIR/invoices.toml
  std::optional<std::vector<transfer_time>> transfer_times{};  // --changes-table
  std::optional<std::map<std::string, seconds>> sale_times{};  // --sale-times

  // "quotas", "sale_times", "settings.hold-seconds" ...
  std::vector<std::string> names() const;
};

}  // namespace chepiao
