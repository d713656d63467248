#pragma once

#include "platform/base/instant.h"
#include "platform/db/postgres.h"

namespace chepiao::postgres {

// Whether the URL leads to a pooler that lends a server's session for one transaction or statement
// only. Session settings and prepared statements do not work through it. The test leaves nothing in
// the pooler's sessions. Throws connection_lost.
bool has_transaction_pooler(database const&, milliseconds timeout);

}  // namespace chepiao::postgres
