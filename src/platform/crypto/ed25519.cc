#include "platform/crypto/ed25519.h"

#include <memory>
#include <stdexcept>

#include <openssl/evp.h>

namespace chepiao::ed25519 {
namespace {

struct freed {
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
  void operator()(EVP_MD_CTX* context) const { EVP_MD_CTX_free(context); }
};
using key_handle = std::unique_ptr<EVP_PKEY, freed>;
using context_handle = std::unique_ptr<EVP_MD_CTX, freed>;

unsigned char const* octets(std::span<std::byte const> bytes) {
  return reinterpret_cast<unsigned char const*>(bytes.data());
}

void require(bool holds) {
  if (!holds) {
    throw std::runtime_error{"OpenSSL cannot sign with Ed25519"};
  }
}

key_handle private_key(digest256 const& seed) {
  auto out = key_handle{
      EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, octets(seed), seed.size())};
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
  auto const key = private_key(seed);
  auto const context = context_handle{EVP_MD_CTX_new()};
  auto out = signature{};
  auto size = out.size();
  require(context != nullptr &&
          EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, key.get()) == 1 &&
          EVP_DigestSign(context.get(), reinterpret_cast<unsigned char*>(out.data()), &size,
                         octets(message), message.size()) == 1);
  return out;
}

bool is_signed(public_key const& by, std::span<std::byte const> message, signature const& with) {
  auto const key =
      key_handle{EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, octets(by), by.size())};
  auto const context = context_handle{EVP_MD_CTX_new()};
  return key != nullptr && context != nullptr &&
         EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr, key.get()) == 1 &&
         EVP_DigestVerify(context.get(), octets(with), with.size(), octets(message),
                          message.size()) == 1;
}

}  // namespace chepiao::ed25519
