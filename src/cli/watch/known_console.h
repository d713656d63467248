#pragma once

#include "cli/watch/console_desk.h"

namespace chepiao::app {

// The nine routes of py12306.
http::response sign_in_at_console(console_desk&, http::request const&);
http::response console_owner(console_desk&, http::request const&);
http::response console_users(console_desk&, http::request const&);
http::response console_queries(console_desk&, http::request const&);
http::response console_figures(console_desk&, http::request const&);
http::response console_cluster(console_desk&, http::request const&);
http::response console_menus(console_desk&, http::request const&);
http::response console_actions(console_desk&, http::request const&);
http::response console_log(console_desk&, http::request const&);

}  // namespace chepiao::app
