#pragma once

#include "server/agency/native.h"

// Handlers of the caller's inbox and notification preferences.

namespace chepiao::api::cloud {

result<told> list_inbox(asking const&);
result<told> mark_inbox_read(asking const&);
result<told> get_notice_preferences(asking const&);
result<told> set_notice_preferences(asking const&);

}  // namespace chepiao::api::cloud
