#pragma once

#include <string>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/access_book.h"

namespace chepiao::api {

// ["getRun","cancelRun"]
void append_permissions(std::string&, permission_set const&);
// "grant_id":17,"role":"gate","scope":"/","until":null
void append_grant(std::string&, timetable const&, grant const&);

}  // namespace chepiao::api
