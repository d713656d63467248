#pragma once

#include "cli/watch/console_desk.h"

namespace chepiao::app {

// The page of an order. Null without one, and until the server has said which kind it is.
boost::json::value payment_url(console_desk const&, std::string const& order);

// What our own page needs beside the routes of py12306.
http::response page_accounts(console_desk&, http::request const&);
http::response page_jobs(console_desk&, http::request const&);
http::response page_messages(console_desk&, http::request const&);
http::response page_log(console_desk&, http::request const&);
http::response stop_from_page(console_desk&, http::request const&);
http::response restart_from_page(console_desk&, http::request const&);
http::response add_job_from_page(console_desk&, http::request const&);
http::response change_job_from_page(console_desk&, http::request const&);
http::response take_over_job(console_desk&, http::request const&);
http::response remove_job_from_page(console_desk&, http::request const&);
http::response page_channels(console_desk&, http::request const&);
http::response test_channel_from_page(console_desk&, http::request const&);
http::response sign_in_from_page(console_desk&, http::request const&);
http::response answer_from_page(console_desk&, http::request const&);
http::response sign_out_of_console(console_desk&, http::request const&);

}  // namespace chepiao::app
