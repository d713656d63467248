#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "agency/directory/reach.h"

// The scopes in which somebody acts as staff. They are stored with announcements and audit entries,
// because who may see those must not depend on the roles that their author has later.

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::api::cloud {

// Where the account has the permission now, without scopes that lie within another.
std::vector<scope> scopes_with(agency_cloud const&, account_id, std::string_view permission);

// "/north /south", and back.
std::string scopes_text(std::vector<scope> const&);
std::vector<std::string> scope_names(std::string_view text);

// Whether the text names scopes, and all of them are within the reach.
bool covers_scopes(offices::reach const&, std::string_view text);

}  // namespace chepiao::api::cloud
