#pragma once

#include "platform/base/expiry.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

// Deletes a batch of expired rows of bureau.db, in the caller's transaction: tasks that ended
// before the cutoff with all that belongs to them, then ledger entries, paid top-ups and
// statistics. Balances and open tasks are not touched. Throws sql::error.
expiry_result delete_expired_rows(sql::connection&, expiry_request const&);

}  // namespace chepiao::bureau
