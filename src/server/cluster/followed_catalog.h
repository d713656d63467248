#pragma once

#include <chrono>
#include <optional>

#include "planning/catalog_versions/version_store.h"
#include "sales/pipeline/replica.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// A follower's catalog: it loads the version that the journal names, and switches the engine and
// the readers to it. For the thread that applies rows.
class followed_catalog {
 public:
  explicit followed_catalog(module_environment const&);

  // Copies a version from the database if the folder lacks it. Throws sql::error.
  void fetch(catalog_version, digest256 const&) const;
  // Loads a version ahead of the switch, if it can. Slow.
  void prepare(catalog_version, digest256 const&);
  // Switches to the replica's version in force. False if loading it failed; call it again.
  bool align_with(replica&);

 private:
  struct version_key {
    catalog_version number{};
    digest256 digest{};
    friend bool operator==(version_key const&, version_key const&) = default;
  };
  struct prepared_version {
    version_key key;
    shared_catalog catalog;
    live_catalog::switch_over switch_readers;
  };

  bool is_stored(version_key const&) const;
  stored_version load(version_key const&) const;

  module_environment const& env_;
  version_store const store_;
  version_key in_use_;
  std::optional<prepared_version> prepared_;
  std::chrono::steady_clock::time_point next_attempt_;
};

}  // namespace chepiao::app
