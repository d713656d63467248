#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/event/ticket_mask.h"

// The record of who corrected a name or an email address, without either, in back_office.db. Any
// thread; every call blocks, and throws sql::error.

namespace chepiao {

class back_office_db;

struct order_correction {
  account_id staff{};  // none: the buyer
  instant at{};
  ticket_mask tickets{};  // whose name it was; none for the email address
};

void record_correction(back_office_db&, order_id, order_correction const&);
// At most a hundred, newest first. The buyer's come last, so they never displace one by staff.
std::vector<order_correction> corrections_of(back_office_db&, order_id);
std::size_t corrections_by_buyer(back_office_db&, order_id);

}  // namespace chepiao
