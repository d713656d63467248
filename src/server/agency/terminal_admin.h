#pragma once

#include "server/agency/native.h"

// Staff handlers for a terminal's paged lists, screenshots, secret and deletion.

namespace chepiao::api::cloud {

result<told> list_terminal_pnrs(asking const&);
result<told> list_terminal_history(asking const&);
result<told> get_screen_image(asking const&);
result<told> create_terminal_secret(asking const&);
result<told> delete_terminal(asking const&);

}  // namespace chepiao::api::cloud
