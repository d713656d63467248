#include "retail/documents/ticket_seal.h"

#include <vector>

#include "platform/base/bytes.h"
#include "platform/crypto/evp.h"
#include "platform/text/base64url.h"

namespace chepiao {
namespace {

constexpr auto kPrefix = std::string_view{"CP1"};
constexpr auto kSignatureSize = std::size_t{64};
constexpr auto kBarcodeBytesMax = std::size_t{1024};

using evp::octets;
using evp::require;

}  // namespace

struct ticket_seal::key {
  evp::key secret;
};

ticket_seal::ticket_seal(digest256 const& seed)
    : key_{std::make_unique<key>(key{evp::key{
          EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, octets(seed), seed.size())}})} {
  require(key_->secret != nullptr);
  auto size = public_key_.size();
  require(EVP_PKEY_get_raw_public_key(key_->secret.get(),
                                      reinterpret_cast<unsigned char*>(public_key_.data()),
                                      &size) == 1 &&
          size == public_key_.size());
}

ticket_seal::~ticket_seal() = default;
ticket_seal::ticket_seal(ticket_seal&&) noexcept = default;

std::string ticket_seal::seal(ticket_claims const& claims) const {
  auto bytes = to_bytes(claims);
  auto const said = bytes.size();
  bytes.resize(said + kSignatureSize);
  auto const context = evp::digest_context{EVP_MD_CTX_new()};
  auto size = kSignatureSize;
  require(context != nullptr &&
          EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, key_->secret.get()) == 1 &&
          EVP_DigestSign(context.get(), reinterpret_cast<unsigned char*>(bytes.data() + said),
                         &size, octets(bytes), said) == 1 &&
          size == kSignatureSize);
  return std::string{kPrefix} + to_base64url(bytes);
}

std::optional<ticket_claims> open_seal(public_ticket_key const& key, std::string_view barcode) {
  if (!barcode.starts_with(kPrefix) || barcode.size() > kBarcodeBytesMax) {
    return std::nullopt;
  }
  auto const bytes = from_base64url(barcode.substr(kPrefix.size()));
  if (!bytes || bytes->size() <= kSignatureSize) {
    return std::nullopt;
  }
  auto const said = std::span{*bytes}.first(bytes->size() - kSignatureSize);
  auto const signature = std::span{*bytes}.last(kSignatureSize);
  auto const open =
      evp::key{EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, octets(key), key.size())};
  auto const context = evp::digest_context{EVP_MD_CTX_new()};
  auto const valid =
      open != nullptr && context != nullptr &&
      EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr, open.get()) == 1 &&
      EVP_DigestVerify(context.get(), octets(signature), signature.size(), octets(said),
                       said.size()) == 1;
  if (!valid) {
    return std::nullopt;
  }
  try {
    return claims_in(said);
  } catch (corrupt_bytes const&) {  // signed by a later release
    return std::nullopt;
  }
}

}  // namespace chepiao
