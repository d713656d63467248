#pragma once

#include <memory>
#include <string_view>

#include <boost/asio/ssl/context.hpp>

namespace chepiao::http {

// TLS 1.2 and 1.3 only, forward-secret AEAD ciphers, HTTP/1.1 by ALPN. Throws
// boost::system::system_error when the texts are not a certificate chain and its key.
std::unique_ptr<boost::asio::ssl::context> make_tls_context(std::string_view chain_pem,
                                                            std::string_view key_pem);

}  // namespace chepiao::http
