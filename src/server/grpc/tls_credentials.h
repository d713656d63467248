#pragma once

#include <memory>

#include <grpcpp/security/server_credentials.h>

#include "platform/http_server/server.h"

namespace chepiao::api::rpc {

// TLS credentials that follow their files, as http::server_certificate does, and throw as it does.
// They must outlive the server.
std::shared_ptr<grpc::ServerCredentials> make_tls_credentials(http::tls_files const&);

}  // namespace chepiao::api::rpc
