#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include <boost/json/object.hpp>

#include "catalog/import/sold_departures.h"
#include "planning/catalog_drafts/draft.h"
#include "planning/catalog_versions/catalog_service.h"
#include "server/storage/data_folder.h"

namespace chepiao::app {

// Where the command line changes the catalog: in a running server, or in a stopped one's folder.
class catalog_target {
 public:
  virtual ~catalog_target() = default;

  // What a new version is made from. Before the first version: an empty network with the number 0.
  virtual stored_version const& base() const = 0;
  virtual sold_departures sold() const = 0;
  // Returns outcome_json. Throws catalog_refused.
  virtual boost::json::object activate(version_request, bool is_dry_run) = 0;
  // Makes a scheduled draft with a copy of the feed, and returns its id.
  virtual std::string schedule(import_request const&, draft_schedule const&) = 0;
};

// Throws folder_in_use if a process other than a running server holds the folder.
std::unique_ptr<catalog_target> open_catalog_target(std::filesystem::path const& data_folder,
                                                    when_missing);

}  // namespace chepiao::app
