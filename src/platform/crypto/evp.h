#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/x509.h>

// Owning pointers for OpenSSL objects, and the call sequences that all algorithms share.

namespace chepiao::evp {

template <auto Free>
struct freed {
  template <typename T>
  void operator()(T* what) const {
    Free(what);
  }
};

using bio = std::unique_ptr<BIO, freed<BIO_free_all>>;
using certificate = std::unique_ptr<X509, freed<X509_free>>;
using cipher_context = std::unique_ptr<EVP_CIPHER_CTX, freed<EVP_CIPHER_CTX_free>>;
using curve = std::unique_ptr<EC_GROUP, freed<EC_GROUP_free>>;
using ecdsa_signature = std::unique_ptr<ECDSA_SIG, freed<ECDSA_SIG_free>>;
using extension = std::unique_ptr<X509_EXTENSION, freed<X509_EXTENSION_free>>;
using key = std::unique_ptr<EVP_PKEY, freed<EVP_PKEY_free>>;
using number = std::unique_ptr<BIGNUM, freed<BN_clear_free>>;
using param_builder = std::unique_ptr<OSSL_PARAM_BLD, freed<OSSL_PARAM_BLD_free>>;
using point = std::unique_ptr<EC_POINT, freed<EC_POINT_clear_free>>;

inline unsigned char const* octets(std::span<std::byte const> bytes) {
  return reinterpret_cast<unsigned char const*>(bytes.data());
}

inline unsigned char* writable_octets(std::span<std::byte> bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

number to_number(std::span<std::byte const> big_endian);

// `type` is "RSA" or "EC"; `selection` is EVP_PKEY_PUBLIC_KEY or EVP_PKEY_KEYPAIR. Null if the
// parameters are not a valid key.
key build_key(char const* type, int selection, param_builder const&);

// `digest` is null for Ed25519. ECDSA signatures are DER. sign() returns nothing if OpenSSL fails.
std::optional<std::vector<std::byte>> sign(EVP_PKEY*,
                                           EVP_MD const* digest,
                                           std::span<std::byte const> message);
bool verify(EVP_PKEY*,
            EVP_MD const* digest,
            std::span<std::byte const> message,
            std::span<std::byte const> signature);

// `out` has the size of the digest.
void hmac(EVP_MD const* digest,
          std::span<std::byte const> secret,
          std::span<std::byte const> message,
          std::span<std::byte> out);

}  // namespace chepiao::evp
