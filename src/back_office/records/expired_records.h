#pragma once

#include "platform/base/expiry.h"

namespace chepiao {

class back_office_db;

// Deletes a batch of the notes, resends, no-shows and staff commands of expired orders. A note or
// resend stays until it has expired itself. Throws sql::error.
expiry_result delete_expired_order_records(back_office_db&, expiry_request const&);

}  // namespace chepiao
