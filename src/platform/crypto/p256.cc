#include "platform/crypto/p256.h"

#include <vector>

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/ecdsa.h>
#include <openssl/param_build.h>

#include "platform/base/check.h"
#include "platform/text/byte_view.h"

namespace chepiao::channels {
namespace {

using evp::point;

EC_GROUP const* curve() {
  static auto const kCurve = evp::curve{EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1)};
  return kCurve.get();
}

// Nothing when the bytes are no point of the curve.
point point_in(std::span<std::byte const> bytes) {
  auto out = point{EC_POINT_new(curve())};
  auto const is_one =
      bytes.size() == 65 &&
      EC_POINT_oct2point(curve(), out.get(), evp::octets(bytes), bytes.size(), nullptr) == 1;
  return is_one ? std::move(out) : nullptr;
}

}  // namespace

evp::key to_evp_key(p256_pair const& pair) {
  auto const hidden = evp::to_number(pair.hidden);
  auto const builder = evp::param_builder{OSSL_PARAM_BLD_new()};
  CHECK(OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, "prime256v1",
                                        0) == 1);
  CHECK(OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_PRIV_KEY, hidden.get()) == 1);
  CHECK(OSSL_PARAM_BLD_push_octet_string(builder.get(), OSSL_PKEY_PARAM_PUB_KEY, pair.shown.data(),
                                         pair.shown.size()) == 1);
  auto key = evp::build_key("EC", EVP_PKEY_KEYPAIR, builder);
  CHECK(key != nullptr);
  return key;
}

std::optional<p256_pair> p256_pair_of(std::span<std::byte const> hidden) {
  auto out = p256_pair{};
  auto const secret = evp::to_number(hidden);
  if (hidden.size() != out.hidden.size() || BN_is_zero(secret.get()) ||
      BN_cmp(secret.get(), EC_GROUP_get0_order(curve())) >= 0) {
    return std::nullopt;
  }
  auto const open = point{EC_POINT_new(curve())};
  CHECK(EC_POINT_mul(curve(), open.get(), secret.get(), nullptr, nullptr, nullptr) == 1);
  CHECK(EC_POINT_point2oct(curve(), open.get(), POINT_CONVERSION_UNCOMPRESSED,
                           evp::writable_octets(out.shown), out.shown.size(),
                           nullptr) == out.shown.size());
  std::ranges::copy(hidden, out.hidden.begin());
  return out;
}

p256_pair new_p256_pair(rng& chance) {
  while (true) {  // all but one in four billion will do
    auto hidden = std::array<std::byte, 32>{};
    chance.fill(hidden);
    if (auto const pair = p256_pair_of(hidden)) {
      return *pair;
    }
  }
}

bool is_p256_point(std::span<std::byte const> bytes) {
  return point_in(bytes) != nullptr;
}

std::array<std::byte, 32> shared_secret(p256_pair const& ours, std::span<std::byte const> theirs) {
  auto out = std::array<std::byte, 32>{};
  auto const open = point_in(theirs);
  CHECK(open != nullptr);
  auto const both = point{EC_POINT_new(curve())};
  auto const x = evp::number{BN_new()};
  auto const secret = evp::to_number(ours.hidden);
  CHECK(EC_POINT_mul(curve(), both.get(), nullptr, open.get(), secret.get(), nullptr) == 1);
  CHECK(EC_POINT_get_affine_coordinates(curve(), both.get(), x.get(), nullptr, nullptr) == 1);
  CHECK(BN_bn2binpad(x.get(), evp::writable_octets(out), static_cast<int>(out.size())) == 32);
  return out;
}

std::array<std::byte, 64> es256(p256_pair const& ours, std::string_view text) {
  auto const der = evp::sign(to_evp_key(ours).get(), EVP_sha256(), bytes_of(text))
                       .value_or(std::vector<std::byte>{});
  auto const* at = evp::octets(der);
  auto const signature = evp::ecdsa_signature{d2i_ECDSA_SIG(nullptr, &at, std::ssize(der))};
  CHECK(signature != nullptr);
  auto out = std::array<std::byte, 64>{};
  auto const halves = std::span{out};
  BN_bn2binpad(ECDSA_SIG_get0_r(signature.get()), evp::writable_octets(halves.first(32)), 32);
  BN_bn2binpad(ECDSA_SIG_get0_s(signature.get()), evp::writable_octets(halves.last(32)), 32);
  return out;
}

}  // namespace chepiao::channels
