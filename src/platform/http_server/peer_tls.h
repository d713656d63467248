#pragma once

#include <memory>

#include <boost/asio/ssl/context.hpp>

#include "platform/base/ids.h"

namespace chepiao::http {

// A context for either end of mutual TLS 1.3 between programs that share a secret. Each derives the
// same Ed25519 key from it, and accepts only a peer that proves it has that key. Names and dates in
// the certificate are not checked, so nothing has to be issued or renewed. Throws
// std::runtime_error.
std::unique_ptr<boost::asio::ssl::context> make_peer_tls_context(digest256 const& secret);

}  // namespace chepiao::http
