#include "cli/commands/catalog_target.h"

#include <utility>

#include "cli/commands/stopped_catalog.h"
#include "planning/catalog_versions/empty_bundle.h"
#include "planning/catalog_versions/version_store.h"
#include "server/control/catalog_control.h"
#include "server/storage/folder_role.h"

namespace chepiao::app {
namespace {

// Stored versions never change, so they are read here, and only changes go to the server.
class running_catalog final : public catalog_target {
 public:
  running_catalog(std::filesystem::path folder, catalog_state_answer state)
      : folder_{std::move(folder)}, sold_{std::move(state.sold)} {
    auto files = system_io{};
    auto found = version_store{files, folder_}.load(state.in_force);
    if (!found && state.in_force != catalog_version{}) {
      throw std::runtime_error{"the active catalog version is missing from " + folder_.string()};
    }
    base_ = found ? *std::move(found) : stored_version{.info = {}, .content = empty_bundle()};
  }

  stored_version const& base() const override { return base_; }
  sold_departures sold() const override { return sold_; }
  boost::json::object activate(version_request request, bool is_dry_run) override {
    return ask_activation(folder_, request, is_dry_run);
  }
  std::string schedule(import_request const& request, draft_schedule const& when) override {
    return ask_scheduled_import(folder_, request, when);
  }

 private:
  std::filesystem::path folder_;
  sold_departures sold_;
  stored_version base_;
};

}  // namespace

std::unique_ptr<catalog_target> open_catalog_target(std::filesystem::path const& data_folder,
                                                    when_missing missing) {
  try {
    return open_stopped_catalog(data_folder, missing);
  } catch (folder_in_use const&) {
    auto state = ask_catalog_state(data_folder);
    if (!state) {
      require_embedded_data(data_folder);
      throw;
    }
    return std::make_unique<running_catalog>(data_folder, *std::move(state));
  }
}

}  // namespace chepiao::app
