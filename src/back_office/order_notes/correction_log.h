#pragma once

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
  account_id staff{};
  instant at{};
  ticket_mask tickets{};  // whose name it was; none for the email address
};

void record_correction(back_office_db&, order_id, order_correction const&);
// The last hundred, newest first.
std::vector<order_correction> corrections_of(back_office_db&, order_id);

}  // namespace chepiao
