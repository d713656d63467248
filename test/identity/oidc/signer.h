#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>
#include <boost/json.hpp>

#include "platform/text/base64url.h"

namespace chepiao::test {

inline std::string coded(std::string_view bytes) {
  return to_base64url(std::as_bytes(std::span{bytes}));
}

// Somebody who can sign.
struct signer {
  std::shared_ptr<EVP_PKEY> key{EVP_RSA_gen(2048), EVP_PKEY_free};
  std::string id = "first";

  std::string number(char const* name) const {
    auto* value = static_cast<BIGNUM*>(nullptr);
    EVP_PKEY_get_bn_param(key.get(), name, &value);
    auto out = std::string(static_cast<std::size_t>(BN_num_bytes(value)), '\0');
    BN_bn2bin(value, reinterpret_cast<unsigned char*>(out.data()));
    BN_free(value);
    return out;
  }
  boost::json::object jwk() const {
    return {{"kty", "RSA"},
            {"kid", id},
            {"use", "sig"},
            {"alg", "RS256"},
            {"n", coded(number(OSSL_PKEY_PARAM_RSA_N))},
            {"e", coded(number(OSSL_PKEY_PARAM_RSA_E))}};
  }
  std::string sign(std::string const& text, EVP_MD const* with = EVP_sha256()) const {
    auto const context =
        std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)>{EVP_MD_CTX_new(), EVP_MD_CTX_free};
    auto size = std::size_t{1024};
    auto out = std::string(size, '\0');
    EVP_DigestSignInit(context.get(), nullptr, with, nullptr, key.get());
    EVP_DigestSign(context.get(), reinterpret_cast<unsigned char*>(out.data()), &size,
                   reinterpret_cast<unsigned char const*>(text.data()), text.size());
    return out.substr(0, size);
  }
  std::string pem() const {
    auto const out = std::unique_ptr<BIO, decltype(&BIO_free)>{BIO_new(BIO_s_mem()), BIO_free};
    PEM_write_bio_PUBKEY(out.get(), key.get());
    auto* text = static_cast<char*>(nullptr);
    auto const size = BIO_get_mem_data(out.get(), &text);
    return {text, static_cast<std::size_t>(size)};
  }
};

}  // namespace chepiao::test
