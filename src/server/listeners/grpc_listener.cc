#include "server/listeners/grpc_listener.h"

#include <optional>

#include <fmt/format.h>

#include "server/settings/listen_address.h"

namespace chepiao::app {
namespace {

std::optional<http::tls_files> grpc_tls_files(serve_arguments const& arguments) {
  if (!arguments.grpc.certificate.empty()) {
    return http::tls_files{.certificate_chain = arguments.grpc.certificate,
                           .private_key = arguments.grpc.key};
  }
  if (!arguments.tls_certificate.empty()) {
    return http::tls_files{.certificate_chain = arguments.tls_certificate,
                           .private_key = arguments.tls_key};
  }
  return std::nullopt;
}

}  // namespace

std::unique_ptr<api::rpc::server> open_grpc(serve_arguments const& arguments,
                                            std::vector<http::route> const& routes) {
  if (arguments.grpc.listen.empty()) {
    return nullptr;
  }
  auto const address = parse_listen_address(arguments.grpc.listen);
  return std::make_unique<api::rpc::server>(
      api::rpc::server_options{
          .host = address.host, .port = address.port, .tls = grpc_tls_files(arguments)},
      routes);
}

std::string grpc_welcome_line(serve_arguments const& arguments, api::rpc::server const* listener) {
  if (listener == nullptr) {
    return {};
  }
  auto const& listen = arguments.grpc.listen;
  return fmt::format("  gRPC   {}:{}{}\n", listen.substr(0, listen.rfind(':')), listener->port(),
                     grpc_tls_files(arguments) ? " with TLS" : "");
}

}  // namespace chepiao::app
