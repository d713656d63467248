#pragma once

#include <span>
#include <string>

#include <openssl/ssl.h>
#include <boost/asio/buffer.hpp>

// Encryption of a whole response at once. Asio's TLS stream sends each record of 16 KB with a
// system call and a turn of the event loop of its own.

namespace chepiao::http {

// Appends the TLS records for `plain` to `out`; the caller must send them before anything else is
// written to the connection. False if the connection has failed. Requires a finished handshake.
bool append_tls_records(std::string& out, SSL*, std::span<boost::asio::const_buffer const> plain);

}  // namespace chepiao::http
