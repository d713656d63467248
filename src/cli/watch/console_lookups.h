#pragma once

#include "cli/watch/console_desk.h"

// Console routes that read from the ticket server, for the pickers and the state of orders.

namespace chepiao::app {

// The server's name, its date and the last day on sale. Sends no request.
http::response describe_server(console_desk&, http::request const&);
// In the shape of the server's GET /api/v1/stations. A `code` is the text to put into a job.
http::response search_stations(console_desk&, http::request const&);
// Names and ticket types. The end of a document number is given only to tell namesakes apart.
http::response list_passengers(console_desk&, http::request const&);
// For each job that has ordered: unpaid, paid, gone (no longer listed) or unknown.
http::response list_job_orders(console_desk&, http::request const&);

}  // namespace chepiao::app
