#pragma once

#include <vector>

#include "agency/dispatch/ids.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

// The user's inbox hears when their free money falls below this; 0: never.
struct low_mark {
  account_id user{};
  agency::fine_units amount{};
};

// Keeps them until there are others. Who had enough under the mark before, and has not under this
// one, hears of it now.
void keep_low_marks(sql::connection&, std::vector<low_mark> const&, instant now);

}  // namespace chepiao::bureau
