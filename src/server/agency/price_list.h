#pragma once

#include "server/agency/native.h"

namespace chepiao::api::cloud {

// What each operation costs a user now: the caller, or the member whom the path names.
result<told> get_price_list(asking const&);

}  // namespace chepiao::api::cloud
