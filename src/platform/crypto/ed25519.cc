#include "platform/crypto/ed25519.h"

#include <algorithm>
#include <stdexcept>

#include <openssl/evp.h>

#include "platform/crypto/evp.h"

namespace chepiao::ed25519 {
namespace {

using evp::octets;

void require(bool holds) {
  if (!holds) {
    throw std::runtime_error{"OpenSSL cannot sign with Ed25519"};
  }
}

evp::key private_key(digest256 const& seed) {
  auto out =
      evp::key{EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, octets(seed), seed.size())};
  require(out != nullptr);
  return out;
}

}  // namespace

public_key public_half(digest256 const& seed) {
  auto out = public_key{};
  auto size = out.size();
  require(EVP_PKEY_get_raw_public_key(private_key(seed).get(),
                                      reinterpret_cast<unsigned char*>(out.data()), &size) == 1);
  return out;
}

signature sign(digest256 const& seed, std::span<std::byte const> message) {
  auto const bytes =
      evp::sign(private_key(seed).get(), nullptr, message).value_or(std::vector<std::byte>{});
  auto out = signature{};
  require(bytes.size() == out.size());
  std::ranges::copy(bytes, out.begin());
  return out;
}

bool is_signed(public_key const& by, std::span<std::byte const> message, signature const& with) {
  auto const key =
      evp::key{EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, octets(by), by.size())};
  return evp::verify(key.get(), nullptr, message, with);
}

}  // namespace chepiao::ed25519
