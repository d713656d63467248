#include "platform/http_server/tls_context.h"

#include <array>
#include <string_view>

#include <boost/asio/ssl/error.hpp>
#include <boost/system/system_error.hpp>

namespace chepiao::http {
namespace ssl = boost::asio::ssl;
namespace {

constexpr auto kProtocol = std::string_view{"\x08http/1.1"};

int choose_protocol(SSL*,
                    unsigned char const** out,
                    unsigned char* out_size,
                    unsigned char const* offered,
                    unsigned int offered_size,
                    void*) {
  auto* chosen = static_cast<unsigned char*>(nullptr);
  auto const outcome = SSL_select_next_proto(
      &chosen, out_size, reinterpret_cast<unsigned char const*>(kProtocol.data()),
      static_cast<unsigned int>(kProtocol.size()), offered, offered_size);
  if (outcome != OPENSSL_NPN_NEGOTIATED) {
    return SSL_TLSEXT_ERR_ALERT_FATAL;
  }
  *out = chosen;
  return SSL_TLSEXT_ERR_OK;
}

}  // namespace

std::unique_ptr<ssl::context> make_tls_context(std::string_view chain_pem,
                                               std::string_view key_pem) {
  auto context = std::make_unique<ssl::context>(ssl::context::tls_server);
  auto* const native = context->native_handle();
  SSL_CTX_set_min_proto_version(native, TLS1_2_VERSION);
  SSL_CTX_set_cipher_list(native, "ECDHE+AESGCM:ECDHE+CHACHA20");
  SSL_CTX_set_options(native, SSL_OP_NO_RENEGOTIATION | SSL_OP_CIPHER_SERVER_PREFERENCE |
                                  SSL_OP_NO_COMPRESSION | SSL_OP_PRIORITIZE_CHACHA);
  SSL_CTX_set_alpn_select_cb(native, choose_protocol, nullptr);
  // OpenSSL would ask for an encrypted key's password on the terminal.
  SSL_CTX_set_default_passwd_cb(native, [](char*, int, int, void*) { return 0; });
  context->use_certificate_chain(boost::asio::buffer(chain_pem));
  context->use_private_key(boost::asio::buffer(key_pem), ssl::context::pem);
  // A key of another algorithm than the certificate's gets this far.
  if (SSL_CTX_check_private_key(native) != 1) {
    throw boost::system::system_error{static_cast<int>(ERR_get_error()),
                                      boost::asio::error::get_ssl_category()};
  }
  return context;
}

}  // namespace chepiao::http
