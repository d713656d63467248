#pragma once

#include "server/agency/native.h"

// Handlers with which administrators publish, list and withdraw announcements. An announcement is
// visible to the staff whose reach covers all of its audience.

namespace chepiao::api::cloud {

result<told> list_announcements(asking const&);
result<told> publish_announcement(asking const&);
result<told> withdraw_announcement(asking const&);

}  // namespace chepiao::api::cloud
