#pragma once

#include <filesystem>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>

#include <boost/json/object.hpp>

#include "catalog/import/sold_departures.h"
#include "planning/catalog_drafts/draft.h"
#include "planning/catalog_versions/catalog_service.h"

// Catalog changes over the control socket: both ends. A request is "catalog" and a JSON object, and
// its answer is "ok" and another. The command line reads a feed itself, and hands the bundle over
// as files in the data folder's scratch space.

namespace chepiao::app {

class server;

// A refusal for the command line, in English and Chinese.
class catalog_refused : public std::runtime_error {
 public:
  explicit catalog_refused(refusal_id);
  std::string_view code() const { return row_of(code_).wire_code; }

 private:
  refusal_id code_;
};

struct catalog_state_answer {
  catalog_version in_force{};
  sold_departures sold;
};

// Nothing when no server works in the folder.
std::optional<catalog_state_answer> ask_catalog_state(std::filesystem::path const& data_folder);

// Returns outcome_json. Throws catalog_refused and std::runtime_error.
boost::json::object ask_activation(std::filesystem::path const& data_folder,
                                   version_request const&,
                                   bool is_dry_run);

// Returns the id of the scheduled draft. Throws like ask_activation.
std::string ask_scheduled_import(std::filesystem::path const& data_folder,
                                 import_request const&,
                                 draft_schedule const&);

bool is_catalog_request(std::string_view line);
// Blocks until the change is durable, and writes it to the audit log.
std::string answer_catalog_request(server&, std::string_view line);

}  // namespace chepiao::app
