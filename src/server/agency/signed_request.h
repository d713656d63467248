#pragma once

#include "agency/signing/claim.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"

namespace chepiao::api::cloud {

// Who it says it is from. Refusals: as signing::read_claim.
result<signing::claim> claim_of(http::request const&);

}  // namespace chepiao::api::cloud
