#include "retail/documents/ticket_seal.h"

#include <stdexcept>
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

std::optional<std::vector<std::byte>> verified_content(public_ticket_key const& key,
                                                       std::string_view barcode) {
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
  if (!evp::verify(open.get(), nullptr, said, signature)) {
    return std::nullopt;
  }
  return std::vector<std::byte>{said.begin(), said.end()};
}

}  // namespace

struct ticket_seal::key {
  evp::key secret;
};

ticket_seal::ticket_seal(digest256 const& seed)
    : key_{std::make_unique<key>(key{evp::key{
          EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, octets(seed), seed.size())}})} {
  auto size = public_key_.size();
  if (!key_->secret || EVP_PKEY_get_raw_public_key(key_->secret.get(),
                                                   evp::writable_octets(public_key_), &size) != 1) {
    throw std::runtime_error{"OpenSSL cannot sign tickets"};
  }
}

ticket_seal::~ticket_seal() = default;
ticket_seal::ticket_seal(ticket_seal&&) noexcept = default;

std::string ticket_seal::seal(ticket_claims const& claims) const {
  return signed_text(to_bytes(claims));
}

std::string ticket_seal::seal_pass(order_id pass) const {
  return signed_text(order_bytes(order_barcode::pass, pass));
}

std::string ticket_seal::seal_boarding_pass(order_id booking) const {
  return signed_text(order_bytes(order_barcode::boarding_pass, booking));
}

std::string ticket_seal::signed_text(std::vector<std::byte> bytes) const {
  auto const signature = evp::sign(key_->secret.get(), nullptr, bytes);
  if (!signature) {
    throw std::runtime_error{"OpenSSL cannot sign tickets"};
  }
  bytes.insert(bytes.end(), signature->begin(), signature->end());
  return std::string{kPrefix} + to_base64url(bytes);
}

std::optional<ticket_claims> open_seal(public_ticket_key const& key, std::string_view barcode) {
  auto const content = verified_content(key, barcode);
  try {
    return content ? std::optional{claims_in(*content)} : std::nullopt;
  } catch (corrupt_bytes const&) {  // a pass, or signed by a later release
    return std::nullopt;
  }
}

std::optional<order_id> open_pass_seal(public_ticket_key const& key, std::string_view barcode) {
  auto const content = verified_content(key, barcode);
  return content ? order_in(order_barcode::pass, *content) : std::nullopt;
}

std::optional<order_id> open_boarding_pass(public_ticket_key const& key, std::string_view barcode) {
  auto const content = verified_content(key, barcode);
  return content ? order_in(order_barcode::boarding_pass, *content) : std::nullopt;
}

}  // namespace chepiao
