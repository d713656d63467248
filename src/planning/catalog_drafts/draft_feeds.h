#pragma once

#include <deque>
#include <filesystem>
#include <mutex>
#include <string>

#include "catalog/bundle_import/import_bundle.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_store.h"
#include "planning/catalog_versions/catalog_service.h"
#include "platform/base/clock.h"

namespace chepiao {

// Imports the feeds of drafts on top of a version, and keeps the results that were used last, so
// that an edit does not import its feed again. Thread-safe.
class draft_feeds {
 public:
  draft_feeds(draft_store const& store,
              catalog_service const& versions,
              clock const& time,
              std::filesystem::path scratch)
      : store_{store}, versions_{versions}, time_{time}, scratch_{std::move(scratch)} {}

  // Both may take seconds. Refusal: feed_unusable.
  draft_result<imported_bundle> import(draft_feed const&,
                                       stored_version const& onto,
                                       import_progress const&);
  draft_result<catalog_bundle> bundle_of(draft_feed const&, stored_version const& onto);

  // Frees the results for other versions, and for feeds that no draft has.
  void drop_stale();

 private:
  struct kept_import {
    std::string folder;
    catalog_version onto{};
    catalog_bundle bundle;
  };

  draft_store const& store_;
  catalog_service const& versions_;
  clock const& time_;
  std::filesystem::path const scratch_;
  std::mutex mutex_;
  std::deque<kept_import> kept_;  // the last used first
};

// feed_unusable with the importer's code as `reason`, and its remedy.
draft_error feed_error(std::string const& reason, std::string const& message);

}  // namespace chepiao
