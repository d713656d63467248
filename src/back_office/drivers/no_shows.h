#pragma once

#include <set>
#include <span>
#include <string>

#include "platform/base/ids.h"

// The tickets that drivers have marked as no-shows, in back_office.db. A mark frees no seat,
// and counts only while its ticket is not checked in. Any thread; both functions block and throw
// sql::error.

namespace chepiao {

class back_office_db;

void set_no_show(back_office_db&, ticket_id, bool is_no_show);

// The ids, as text, of those that are marked.
std::set<std::string> no_shows_among(back_office_db&, std::span<ticket_id const>);

}  // namespace chepiao
