#include "server/grpc/tls_credentials.h"

#include <string>
#include <utility>

#include <grpc/grpc.h>
#include <grpc/grpc_security.h>

#include "platform/http_server/server_certificate.h"

namespace chepiao::api::rpc {
namespace {

// gRPC's own file watcher drops the working pair when it reads one that does not match.
class reloading_credentials final : public grpc::ServerCredentials {
 public:
  explicit reloading_credentials(http::tls_files const& files) : certificate_{files} {}

  void SetAuthMetadataProcessor(
      std::shared_ptr<grpc::AuthMetadataProcessor> const& /*processor*/) override {}

 private:
  int AddPortToServer(std::string const& address, grpc_server* to) override {
    auto* const credentials = grpc_ssl_server_credentials_create_with_options(
        grpc_ssl_server_credentials_create_options_using_config_fetcher(
            GRPC_SSL_DONT_REQUEST_CLIENT_CERTIFICATE, fetch, this));
    auto const port = grpc_server_add_http2_port(to, address.c_str(), credentials);
    grpc_server_credentials_release(credentials);
    return port;
  }

  // gRPC calls it before each handshake, under a lock of its own.
  static grpc_ssl_certificate_config_reload_status fetch(
      void* owner, grpc_ssl_server_certificate_config** config) {
    auto& self = *static_cast<reloading_credentials*>(owner);
    auto const current = self.certificate_.current();
    if (std::exchange(self.in_use_, current) == current) {
      return GRPC_SSL_CERTIFICATE_CONFIG_RELOAD_UNCHANGED;
    }
    auto const pair = grpc_ssl_pem_key_cert_pair{.private_key = current->key_pem.c_str(),
                                                 .cert_chain = current->chain_pem.c_str()};
    // Debian's gRPC aborts without root certificates, although no client is asked for one.
    *config = grpc_ssl_server_certificate_config_create(pair.cert_chain, &pair, 1);
    return GRPC_SSL_CERTIFICATE_CONFIG_RELOAD_NEW;
  }

  http::server_certificate certificate_;
  std::shared_ptr<http::loaded_certificate const> in_use_;
};

}  // namespace

std::shared_ptr<grpc::ServerCredentials> make_tls_credentials(http::tls_files const& files) {
  return std::make_shared<reloading_credentials>(files);
}

}  // namespace chepiao::api::rpc
