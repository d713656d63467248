#include "server/listeners/host_lines.h"

#include "server/agency/host_lines.h"
#include "server/listeners/own_certificate.h"
#include "server/settings/listen_address.h"

namespace chepiao::app {

std::unique_ptr<http::server> open_host_lines(serve_arguments const& arguments,
                                              std::filesystem::path const& data_folder,
                                              api::agency_cloud& agencies) {
  if (arguments.host_lines.empty()) {
    return nullptr;
  }
  auto const address = parse_listen_address(arguments.host_lines);
  auto options = http::server_options{.host = address.host, .port = address.port};
  options.io_threads = 1;
  options.tls = arguments.tls_certificate.empty()
                    ? own_certificate(data_folder / "host-lines", {"localhost"})
                    : http::tls_files{.certificate_chain = arguments.tls_certificate,
                                      .private_key = arguments.tls_key};
  auto server = std::make_unique<http::server>(options, api::host_lines(agencies));
  server->start();
  return server;
}

}  // namespace chepiao::app
