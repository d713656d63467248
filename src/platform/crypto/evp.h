#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <stdexcept>
#include <utility>

#include <openssl/evp.h>

// What both seals need of OpenSSL; its own objects, freed by themselves.

namespace chepiao::evp {

template <auto Free>
struct freed {
  template <typename T>
  void operator()(T* what) const {
    Free(what);
  }
};

using key = std::unique_ptr<EVP_PKEY, freed<EVP_PKEY_free>>;
using digest_context = std::unique_ptr<EVP_MD_CTX, freed<EVP_MD_CTX_free>>;

inline void require(bool holds) {
  if (!holds) {
    throw std::runtime_error{"OpenSSL cannot sign tickets"};
  }
}

template <typename T>
T made(T what) {
  require(what != nullptr);
  return what;
}

inline unsigned char const* octets(std::span<std::byte const> bytes) {
  return reinterpret_cast<unsigned char const*>(bytes.data());
}

}  // namespace chepiao::evp
