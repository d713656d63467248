#include "bench/load/tls_stream.h"

#include <system_error>

#include <openssl/err.h>
#include <openssl/ssl.h>

namespace chepiao::load {
namespace {

// Several records per system call.
constexpr auto kReadAheadBytes = std::size_t{64} << 10U;

SSL_CTX* client_context() {
  static auto* const context = [] {
    auto* const made = SSL_CTX_new(TLS_client_method());
    // The order in which browsers offer them.
    SSL_CTX_set_ciphersuites(made, "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384");
    SSL_CTX_set_read_ahead(made, 1);
    SSL_CTX_set_default_read_buffer_len(made, kReadAheadBytes);
    return made;
  }();
  return context;
}

}  // namespace

void tls_stream::deleter::operator()(ssl_st* session) const {
  SSL_free(session);
}

tls_stream::tls_stream(int socket) : session_{SSL_new(client_context())} {
  if (!session_ || SSL_set_fd(session_.get(), socket) != 1 || SSL_connect(session_.get()) != 1) {
    ERR_clear_error();
    throw std::system_error{std::make_error_code(std::errc::protocol_error), "TLS handshake"};
  }
}

std::optional<std::size_t> tls_stream::write(std::span<char const> bytes) {
  auto count = std::size_t{0};
  auto const result = SSL_write_ex(session_.get(), bytes.data(), bytes.size(), &count);
  return outcome(result, count);
}

std::optional<std::size_t> tls_stream::read(std::span<char> buffer) {
  auto count = std::size_t{0};
  auto const result = SSL_read_ex(session_.get(), buffer.data(), buffer.size(), &count);
  return outcome(result, count);
}

bool tls_stream::has_buffered() const {
  return SSL_has_pending(session_.get()) == 1;
}

std::optional<std::size_t> tls_stream::outcome(int result, std::size_t count) const {
  if (result == 1) {
    return count;
  }
  auto const error = SSL_get_error(session_.get(), result);
  if (error == SSL_ERROR_WANT_READ || error == SSL_ERROR_WANT_WRITE) {
    return 0;
  }
  // The queue is the thread's, and would fail its other sessions.
  ERR_clear_error();
  return std::nullopt;
}

}  // namespace chepiao::load
