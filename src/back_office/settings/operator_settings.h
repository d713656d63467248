#pragma once

#include <string>
#include <vector>

#include <boost/json.hpp>

#include "catalog/bundle/catalog_bundle.h"
#include "planning/catalog_drafts/draft_error.h"
#include "platform/base/instant.h"
#include "sales/live_catalog/catalog_snapshot.h"

// The operator's settings: one flat list over a catalog's network, invoice terms and selling
// settings.

namespace chepiao {

// Every setting by name, with its default where the catalog has no value.
boost::json::object setting_values(catalog_bundle const&);

// The schema OperatorSetting, for each. `live` has the server's flags and files laid over it, and
// `overridden` names them as catalog_service::overridden() does.
boost::json::array describe_settings(catalog_bundle const& stored,
                                     catalog_snapshot const& live,
                                     std::vector<std::string> const& overridden);

// The catalog with these values; null restores a default. Refusal: invalid_field, whose
// field is the setting's name.
draft_result<catalog_bundle> with_settings(catalog_bundle const&,
                                           boost::json::object const& changes,
                                           instant now);

// `name`, `before` and `after` of each setting that differs between two setting_values().
boost::json::array setting_changes(boost::json::object const& before,
                                   boost::json::object const& after);

}  // namespace chepiao
