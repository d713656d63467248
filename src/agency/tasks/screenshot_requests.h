#pragma once

#include <vector>

#include "agency/dispatch/ids.h"
#include "platform/db/sql.h"

// The table of bureau.db with the screenshots that staff asked for and the terminal has not heard
// of yet. All functions throw sql::error.

namespace chepiao::bureau {

inline constexpr auto kScreenshotRequestTable =
    "CREATE TABLE screenshot_requests (terminal INTEGER PRIMARY KEY) STRICT;";

std::vector<agency::terminal_id> load_screenshot_requests(sql::connection&);
void store_screenshot_request(sql::connection&, agency::terminal_id);
void erase_screenshot_request(sql::connection&, agency::terminal_id);

}  // namespace chepiao::bureau
