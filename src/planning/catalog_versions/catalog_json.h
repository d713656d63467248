#pragma once

#include <span>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "planning/catalog_versions/catalog_difference.h"
#include "planning/catalog_versions/catalog_problem.h"
#include "planning/catalog_versions/catalog_service.h"
#include "planning/catalog_versions/version_info.h"
#include "sales/command/catalog_impact.h"

// The JSON forms that the API and the command line share. Each is named after its OpenAPI schema.

namespace chepiao {

boost::json::object impact_json(catalog_impact const&);          // CatalogImpact
boost::json::object difference_json(catalog_difference const&);  // CatalogDifference
boost::json::array problems_json(std::span<catalog_problem const>);
boost::json::array risks_json(std::span<import_risk const>);  // CatalogProblem[]
// CatalogVersion. "author" is null: the API looks the name up.
boost::json::object version_json(version_info const&, catalog_version in_force);
// CatalogActivation: version (or null), impact, problems, overridden.
boost::json::object outcome_json(activation_outcome const&);

}  // namespace chepiao
