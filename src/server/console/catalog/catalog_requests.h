#pragma once

#include <optional>

#include "contract/schemas/DraftListQuery.h"
#include "planning/catalog_drafts/draft_service.h"
#include "planning/catalog_drafts/entity_list.h"
#include "server/endpoint/context.h"

// What the handlers of the catalog, its drafts and its settings share.

namespace chepiao::api::console {

// The body of a request about the draft in the path. An unknown draft is reported first.
draft_result<boost::json::object> draft_body(request_context const&);
precondition precondition_of(request_context const&);
draft_result<entity_page> entity_page_of(result<contract::DraftListQuery> const&);

// The version that the path names. Refusal: unknown_version.
result<catalog_version> version_in_path(request_context const&);

// The rest read the database.
std::optional<contract::text> catalog_author_name(request_context const&,
                                                  std::optional<account_id>);
boost::json::object version_with_author(request_context const&,
                                        version_info const&,
                                        catalog_version in_force);
// The CatalogActivation of a dry run or a new version. Otherwise the outcome's refusal(), with the
// members "impact", "problems" and "risks".
api_result<boost::json::object> catalog_activation_json(request_context const&,
                                                        activation_outcome const&,
                                                        bool is_dry_run = false);

}  // namespace chepiao::api::console
