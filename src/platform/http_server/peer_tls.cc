#include "platform/http_server/peer_tls.h"

#include <stdexcept>

#include <openssl/evp.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

namespace chepiao::http {
namespace {

using key_pointer = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using certificate_pointer = std::unique_ptr<X509, decltype(&X509_free)>;

void require_tls_step(bool has_succeeded) {
  if (!has_succeeded) {
    throw std::runtime_error{"cannot set up TLS between nodes"};
  }
}

certificate_pointer self_signed(EVP_PKEY& key) {
  auto out = certificate_pointer{X509_new(), X509_free};
  require_tls_step(out != nullptr);
  auto* const name = X509_get_subject_name(out.get());
  auto const* const title = reinterpret_cast<unsigned char const*>("chepiao node");
  require_tls_step(X509_set_version(out.get(), X509_VERSION_3) == 1 &&
                   ASN1_INTEGER_set(X509_get_serialNumber(out.get()), 1) == 1 &&
                   ASN1_TIME_set_string(X509_getm_notBefore(out.get()), "700101000000Z") == 1 &&
                   ASN1_TIME_set_string(X509_getm_notAfter(out.get()), "99991231235959Z") == 1 &&
                   X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_UTF8, title, -1, -1, 0) == 1 &&
                   X509_set_issuer_name(out.get(), name) == 1 &&
                   X509_set_pubkey(out.get(), &key) == 1 &&
                   X509_sign(out.get(), &key, nullptr) != 0);
  return out;
}

// Replaces the check of the chain. The handshake itself proves that the peer has the private key.
int has_our_public_key(X509_STORE_CTX* presented, void* /*unused*/) {
  auto const* const connection = static_cast<SSL*>(
      X509_STORE_CTX_get_ex_data(presented, SSL_get_ex_data_X509_STORE_CTX_idx()));
  auto const* const theirs = X509_get0_pubkey(X509_STORE_CTX_get0_cert(presented));
  if (theirs != nullptr && EVP_PKEY_eq(theirs, SSL_get_privatekey(connection)) == 1) {
    return 1;
  }
  X509_STORE_CTX_set_error(presented, X509_V_ERR_CERT_REJECTED);
  return 0;
}

}  // namespace

std::unique_ptr<boost::asio::ssl::context> make_peer_tls_context(digest256 const& secret) {
  auto const key =
      key_pointer{EVP_PKEY_new_raw_private_key(
                      EVP_PKEY_ED25519, nullptr,
                      reinterpret_cast<unsigned char const*>(secret.data()), secret.size()),
                  EVP_PKEY_free};
  require_tls_step(key != nullptr);
  auto context = std::make_unique<boost::asio::ssl::context>(boost::asio::ssl::context::tlsv13);
  auto* const native = context->native_handle();
  require_tls_step(SSL_CTX_use_certificate(native, self_signed(*key).get()) == 1 &&
                   SSL_CTX_use_PrivateKey(native, key.get()) == 1 &&
                   SSL_CTX_set_num_tickets(native, 0) == 1);
  SSL_CTX_set_session_cache_mode(native, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_verify(native, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  SSL_CTX_set_cert_verify_callback(native, has_our_public_key, nullptr);
  return context;
}

}  // namespace chepiao::http
