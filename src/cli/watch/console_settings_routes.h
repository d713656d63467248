#pragma once

#include "cli/watch/console_desk.h"

// Console routes that edit accounts and channels. Secrets go in and never come out, and a request
// cannot name a file or folder of this machine.

namespace chepiao::app {

http::response add_account(console_desk&, http::request const&);
// Without `username` and `password`, the stored ones stay.
http::response update_account(console_desk&, http::request const&);
http::response delete_account(console_desk&, http::request const&);

http::response list_channel_kinds(console_desk&, http::request const&);
http::response add_channel(console_desk&, http::request const&);
// `kind` and `settings` are replaced together or kept together, so that a stored token cannot be
// sent to a new URL.
http::response update_channel(console_desk&, http::request const&);
http::response delete_channel(console_desk&, http::request const&);

}  // namespace chepiao::app
