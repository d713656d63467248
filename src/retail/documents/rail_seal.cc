#include "retail/documents/rail_seal.h"

#include <array>
#include <stdexcept>
#include <string_view>

#include <fmt/format.h>
#include <openssl/x509.h>

#include "platform/base/bytes.h"
#include "platform/crypto/evp.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/p256.h"
#include "platform/text/byte_view.h"
#include "retail/documents/uper_reader.h"
#include "retail/documents/uper_writer.h"

// UicBarcodeHeader := level2Signature? "U2" Level2Data
// Level2Data       := level1Signature? level2Data? Level1Data signature
// Level1Data       := (12 optional fields) securityProviderNum keyId [DataType] level1SigningAlg
// DataType         := format octets      "FCB3": the ticket; "_9999CP1": ours,
// to_bytes(ticket_claims) The signature is over Level1Data alone, filled up to whole bytes.

namespace chepiao {
namespace {

constexpr auto kFormat = std::string_view{"U2"};
constexpr auto kTicket = std::string_view{"FCB3"};
constexpr auto kRailBytesMax = std::size_t{1900};
constexpr auto kKeyIdMax = 99'999;
// 1.2.840.10045.4.3.2, ecdsa-with-SHA256
constexpr auto kAlgorithm = std::to_array<std::uint8_t>({0x2A, 0x86, 0x48, 0xCE, 0x3D, 4, 3, 2});

void require_openssl(bool succeeded) {
  if (!succeeded) {
    throw std::runtime_error{"OpenSSL cannot sign tickets"};
  }
}

// The first number drawn is below the order of the curve, but for one seed in four billion.
evp::key key_of(digest256 const& seed) {
  for (auto i = 0;; ++i) {
    auto const drawn = hmac_sha256(seed, bytes_of(fmt::format("chepiao rail ticket {}", i)));
    if (auto const pair = channels::p256_pair_of(drawn)) {
      return to_evp_key(*pair);
    }
  }
}

std::string own_format(std::int32_t issuer) {
  return fmt::format("_{:04}CP1", issuer);
}

uper_writer signed_part(rail_ticket const& ticket, ticket_claims const& claims) {
  auto s = uper_sequence{uper_sequence::shape::final};
  s.optional(true, [&](uper_writer& out) { out.number(ticket.issuer, 1, 32'000); });
  s.absent(1);  // securityProviderIA5
  s.optional(true, [&](uper_writer& out) { out.number(rail_seal::kKeyId, 0, kKeyIdMax); });
  s.fields().length(2);
  s.fields().ia5(kTicket);
  s.fields().octets(to_fcb3(ticket));
  s.fields().ia5(own_format(ticket.issuer));
  s.fields().octets(to_bytes(claims));
  s.absent(2);  // level1KeyAlg, level2KeyAlg
  s.optional(true, [](uper_writer& out) { out.octets(std::as_bytes(std::span{kAlgorithm})); });
  s.absent(6);  // level2SigningAlg, level2PublicKey, endOfValidity (3), validityDuration
  auto out = uper_writer{};
  s.write_to(out);
  return out;
}

struct opened {
  std::vector<std::byte> signed_part;
  std::vector<std::byte> signature;
  std::vector<std::byte> claims;
};

// Only what signed_part() writes. Throws corrupt_bytes.
opened parts_of(std::span<std::byte const> barcode) {
  auto in = uper_reader{barcode};
  auto const expect = [](bool holds) {
    if (!holds) throw corrupt_bytes{"no rail ticket of ours"};
  };
  expect(!in.flag() && in.ia5() == kFormat && in.bits(2) == 0b10);
  auto const begin = in.position();
  expect(in.bits(12) == 0b1010'0100'0000);
  auto const issuer = static_cast<std::int32_t>(in.bits(15)) + 1;
  in.bits(17);  // the key's id
  expect(in.length() == 2 && in.ia5() == kTicket);
  in.octets();
  expect(in.ia5() == own_format(issuer));
  auto out = opened{.signed_part = {}, .signature = {}, .claims = in.octets()};
  in.octets();  // the algorithm is that of the key, whatever stands here
  out.signed_part = in.part(begin, in.position());
  out.signature = in.octets();
  return out;
}

}  // namespace

struct rail_seal::key {
  evp::key secret;
};

rail_seal::rail_seal(digest256 const& seed) : key_{std::make_unique<key>(key{key_of(seed)})} {
  auto const size = i2d_PUBKEY(key_->secret.get(), nullptr);
  require_openssl(size > 0);
  public_key_.resize(static_cast<std::size_t>(size));
  auto* to = reinterpret_cast<unsigned char*>(public_key_.data());
  require_openssl(i2d_PUBKEY(key_->secret.get(), &to) == size);
}

rail_seal::~rail_seal() = default;
rail_seal::rail_seal(rail_seal&&) noexcept = default;

std::vector<std::byte> rail_seal::seal(rail_ticket const& ticket,
                                       ticket_claims const& claims) const {
  auto const said = signed_part(ticket, claims);
  auto const signature =
      evp::sign(key_->secret.get(), EVP_sha256(), said.bytes()).value_or(std::vector<std::byte>{});
  require_openssl(!signature.empty());
  auto out = uper_writer{};
  out.flag(false);  // level2Signature
  out.ia5(kFormat);
  out.flag(true);
  out.flag(false);  // level2Data
  out.append(said);
  out.octets(signature);
  return out.bytes();
}

std::optional<ticket_claims> rail_seal::open(std::span<std::byte const> barcode) const {
  if (barcode.size() > kRailBytesMax) {
    return std::nullopt;
  }
  try {
    auto const found = parts_of(barcode);
    auto const good =
        evp::verify(key_->secret.get(), EVP_sha256(), found.signed_part, found.signature);
    return good ? std::optional{claims_in(found.claims)} : std::nullopt;
  } catch (corrupt_bytes const&) {
    return std::nullopt;
  }
}

}  // namespace chepiao
