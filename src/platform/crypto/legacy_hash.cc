#include "platform/crypto/legacy_hash.h"

#include "platform/base/check.h"
#include "platform/crypto/evp.h"

namespace chepiao {
namespace {

template <std::size_t Size>
std::array<std::byte, Size> digest_with(EVP_MD const* digest, std::span<std::byte const> bytes) {
  auto out = std::array<std::byte, Size>{};
  CHECK(EVP_Digest(bytes.data(), bytes.size(), evp::writable_octets(out), nullptr, digest,
                   nullptr) == 1);
  return out;
}

}  // namespace

std::array<std::byte, 16> md5_of(std::span<std::byte const> bytes) {
  return digest_with<16>(EVP_md5(), bytes);
}

std::array<std::byte, 20> sha1_of(std::span<std::byte const> bytes) {
  return digest_with<20>(EVP_sha1(), bytes);
}

std::array<std::byte, 20> hmac_sha1(std::span<std::byte const> key,
                                    std::span<std::byte const> message) {
  auto out = std::array<std::byte, 20>{};
  evp::hmac(EVP_sha1(), key, message, out);
  return out;
}

}  // namespace chepiao
