#pragma once

#include <functional>

#include <boost/json/object.hpp>

#include "identity/accounts/identity.h"
#include "planning/catalog_versions/catalog_service.h"
#include "server/middleware/route.h"

// Answers of the routes that use the catalog service.

namespace chepiao::api::admin {

// Answers with make() from the service's thread; refusal overloaded when its queue
// is full.
void respond_from(catalog_service&,
                  reply_to,
                  std::move_only_function<result<http::response>()> make);

// version_json with the author's user name. Reads the database.
boost::json::object version_with_author(version_info const&,
                                        catalog_version in_force,
                                        identity const&);

// 200 with a CatalogActivation for a dry run or a new version. Otherwise the problem
// of its refusal(), with the members "impact", "problems" and "risks". Reads the
// database.
http::response activation_answer(result<activation_outcome> const&,
                                 bool is_dry_run,
                                 identity const&);

}  // namespace chepiao::api::admin
