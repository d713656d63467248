#include "platform/crypto/evp.h"

#include <openssl/hmac.h>

#include "platform/base/check.h"

namespace chepiao::evp {
namespace {

using digest_context = std::unique_ptr<EVP_MD_CTX, freed<EVP_MD_CTX_free>>;
using key_context = std::unique_ptr<EVP_PKEY_CTX, freed<EVP_PKEY_CTX_free>>;
using param_list = std::unique_ptr<OSSL_PARAM, freed<OSSL_PARAM_free>>;

}  // namespace

number to_number(std::span<std::byte const> big_endian) {
  return number{BN_bin2bn(octets(big_endian), static_cast<int>(big_endian.size()), nullptr)};
}

key build_key(char const* type, int selection, param_builder const& builder) {
  auto const params = param_list{OSSL_PARAM_BLD_to_param(builder.get())};
  auto const context = key_context{EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr)};
  auto* built = static_cast<EVP_PKEY*>(nullptr);
  auto const ok = params && context && EVP_PKEY_fromdata_init(context.get()) == 1 &&
                  EVP_PKEY_fromdata(context.get(), &built, selection, params.get()) == 1;
  return key{ok ? built : nullptr};
}

std::optional<std::vector<std::byte>> sign(EVP_PKEY* with,
                                           EVP_MD const* digest,
                                           std::span<std::byte const> message) {
  auto const context = digest_context{EVP_MD_CTX_new()};
  auto out = std::vector<std::byte>(static_cast<std::size_t>(EVP_PKEY_get_size(with)));
  auto size = out.size();
  if (!context || EVP_DigestSignInit(context.get(), nullptr, digest, nullptr, with) != 1 ||
      EVP_DigestSign(context.get(), writable_octets(out), &size, octets(message), message.size()) !=
          1) {
    return std::nullopt;
  }
  out.resize(size);
  return out;
}

bool verify(EVP_PKEY* with,
            EVP_MD const* digest,
            std::span<std::byte const> message,
            std::span<std::byte const> signature) {
  auto const context = digest_context{EVP_MD_CTX_new()};
  return with != nullptr && context &&
         EVP_DigestVerifyInit(context.get(), nullptr, digest, nullptr, with) == 1 &&
         EVP_DigestVerify(context.get(), octets(signature), signature.size(), octets(message),
                          message.size()) == 1;
}

void hmac(EVP_MD const* digest,
          std::span<std::byte const> secret,
          std::span<std::byte const> message,
          std::span<std::byte> out) {
  CHECK(out.size() == static_cast<std::size_t>(EVP_MD_get_size(digest)));
  CHECK(HMAC(digest, secret.data(), static_cast<int>(secret.size()), octets(message),
             message.size(), writable_octets(out), nullptr) != nullptr);
}

}  // namespace chepiao::evp
