#pragma once

#include <string>
#include <string_view>

#include <boost/json/object.hpp>

#include "cli/commands/catalog_target.h"
#include "server/settings/commands.h"

// An activation as the command line makes and reports it.

namespace chepiao::app {

// Activates the content with the command's options, and returns outcome_json. With --at it is a dry
// run. Throws unusable_feed if the content has problems.
boost::json::object activate_as_asked(catalog_target&,
                                      catalog_bundle,
                                      version_origin,
                                      activation_arguments const&,
                                      std::optional<import_guard> const& = {});

// Whether conflicts or the guard keep the version from being activated, or would.
bool is_refused(boost::json::object const& outcome, activation_arguments const&);

// Prints why, and returns the exit code. `consequence`: "Nothing was imported."
int report_refusal(boost::json::object const& outcome,
                   activation_arguments const&,
                   import_arguments::output,
                   std::string_view consequence);

// The affected departures, accepted risks, what cannot be sold or is overridden, and the new
// version if there is one.
std::string outcome_text(boost::json::object const& outcome);

}  // namespace chepiao::app
