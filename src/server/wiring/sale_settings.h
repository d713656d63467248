#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "catalog/routing/change_rules.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "platform/ip/ip_address.h"
#include "retail/documents/invoice_terms.h"
#include "sales/command/sale_limits.h"
#include "sales/quota/quota_policies.h"
#include "server/wiring/commands.h"

// What an operator has said about a sale, as its parts want it: arguments of `chepiao serve`, and
// files that they name or that lie in the data folder. All throw what reading those throws.

namespace chepiao::app {

sale_limits limits_of(serve_arguments const&);
change_rules changes_of(timetable const&, serve_arguments const&);
// When each station's tickets go on sale; empty: all at once.
std::vector<seconds> sale_times_of(timetable const&, serve_arguments const&);
// DIR/quotas.toml; null where there is none.
std::shared_ptr<quota_policies const> load_quotas(std::filesystem::path const& data_folder,
                                                  timetable const&);
// DIR/invoices.toml; without one the operator's name has to do.
invoice_terms load_invoice_terms(std::filesystem::path const& data_folder,
                                 std::string const& operator_name);
// Where callbacks may go besides the open internet. Throws std::invalid_argument.
std::vector<outbound::ip_network> callback_networks(serve_arguments const&);

}  // namespace chepiao::app
