#pragma once

#include "base/result.h"
#include "http/server.h"
#include "signing/claim.h"

namespace chepiao::api::cloud {

// Who it says it is from. Refusals: as signing::read_claim.
result<signing::claim> claim_of(http::request const&);

}  // namespace chepiao::api::cloud
