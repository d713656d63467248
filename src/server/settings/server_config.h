#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "identity/abuse/sentry.h"
#include "identity/accounts/identity.h"
#include "identity/oidc/sign_on.h"
#include "platform/http_client/egress_rules.h"
#include "platform/ip/ip_address.h"
#include "platform/runtime/live_value.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/public_facts.h"
#include "server/settings/commands.h"

namespace chepiao::app {

struct stored_catalog;  // catalogue.h

// What start-up does about the demo accounts, whose passwords are public.
enum class demo_policy : std::uint8_t { create, disarm, ignore };

// The settings of a server, parsed and checked.
struct server_config {
  std::filesystem::path folder;  // the data folder
  // The version to open with. The server moves it into its live_catalog, so modules find null here.
  shared_catalog catalog;
  std::shared_ptr<stored_catalog const> stored =
      {};                       // null: the catalog is not from the data folder
  pipeline_options sales = {};  // its limits are replaced by the catalog's
  // For pipeline::parts. It is called as late as possible, since it ends the follower's seat maps.
  std::function<std::shared_ptr<recovered_state>()> take_warm_state = {};
  identity_options accounts = {};
  guard_rules abuse_rules = {};
  api::public_facts facts = {};
  demo_policy demo = demo_policy::ignore;
  std::optional<oidc::settings> sign_on = {};
  bool sandbox = true;                // buyers may pay without money
  live_value<std::string> site = {};  // the web application's address, for links in messages
  std::vector<ip_network> callback_networks = {};  // internal, yet open to callbacks
  std::vector<std::uint16_t> callback_ports = outbound::egress_rules{}.ports;
  // The folder was restored with --rehearsal: nothing is sent, and no shared backup is touched.
  bool is_rehearsal = false;
  // For settings that are used as they were given. Only derived values need a member above.
  serve_arguments arguments = {};
};

// Whether these settings let buyers pay without money, and the warning if they do.
bool has_sandbox(serve_arguments const&);
// Whether no money is real here, so that anybody may pay with test money, and the figures count it.
bool is_staging(serve_arguments const&);
inline std::string_view sandbox_warning(serve_arguments const& arguments) {
  return is_staging(arguments)
             ? "the payment sandbox is on: anyone can get test tickets without paying"
             : "the payment sandbox is on: the shop is in test mode, and only staff and testers "
               "can pay online. Before you sell, follow Go live in the console, or set --payments "
               "or --sandbox off";
}

// Reads the arguments of `chepiao serve`, the files that they name, and the catalog in the data
// folder. Throws what reading those throws.
server_config config_of(std::filesystem::path const& data_folder, serve_arguments const&);

}  // namespace chepiao::app
