#pragma once

#include <filesystem>
#include <memory>

#include "agency/service/agencies.h"
#include "platform/http_server/server.h"
#include "server/settings/commands.h"

namespace chepiao::app {

// The server for who types host commands line by line, started; null when there is to be none.
// Always over TLS: with the certificate of the web application, else one that is made. Throws as
// http::server.
std::unique_ptr<http::server> open_host_lines(serve_arguments const&,
                                              std::filesystem::path const& data_folder,
                                              api::agency_cloud&);

}  // namespace chepiao::app
