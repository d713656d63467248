#include "platform/crypto/p256.h"

#include <memory>
#include <vector>

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/ecdsa.h>
#include <openssl/param_build.h>

#include "platform/base/check.h"
#include "platform/crypto/evp.h"

namespace chepiao::channels {
namespace {

template <typename T, auto Free>
using owned = std::unique_ptr<T, evp::freed<Free>>;
using big_number = owned<BIGNUM, BN_clear_free>;
using point = owned<EC_POINT, EC_POINT_clear_free>;

EC_GROUP const* curve() {
  static auto const kCurve =
      owned<EC_GROUP, EC_GROUP_free>{EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1)};
  return kCurve.get();
}

unsigned char* octets_in(std::span<std::byte> bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

big_number number_in(std::span<std::byte const> bytes) {
  return big_number{BN_bin2bn(evp::octets(bytes), static_cast<int>(bytes.size()), nullptr)};
}

// Nothing when the bytes are no point of the curve.
point point_in(std::span<std::byte const> bytes) {
  auto out = point{EC_POINT_new(curve())};
  auto const is_one =
      bytes.size() == 65 &&
      EC_POINT_oct2point(curve(), out.get(), evp::octets(bytes), bytes.size(), nullptr) == 1;
  return is_one ? std::move(out) : nullptr;
}

evp::key signing_key(p256_pair const& pair) {
  auto const hidden = number_in(pair.hidden);
  auto const builder = owned<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free>{OSSL_PARAM_BLD_new()};
  CHECK(OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, "prime256v1",
                                        0) == 1);
  CHECK(OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_PRIV_KEY, hidden.get()) == 1);
  CHECK(OSSL_PARAM_BLD_push_octet_string(builder.get(), OSSL_PKEY_PARAM_PUB_KEY, pair.shown.data(),
                                         pair.shown.size()) == 1);
  auto const parameters =
      owned<OSSL_PARAM, OSSL_PARAM_free>{OSSL_PARAM_BLD_to_param(builder.get())};
  auto const context =
      owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free>{EVP_PKEY_CTX_new_from_name(nullptr, "EC", nullptr)};
  auto* made = static_cast<EVP_PKEY*>(nullptr);
  CHECK(EVP_PKEY_fromdata_init(context.get()) == 1);
  CHECK(EVP_PKEY_fromdata(context.get(), &made, EVP_PKEY_KEYPAIR, parameters.get()) == 1);
  return evp::key{made};
}

}  // namespace

std::optional<p256_pair> p256_pair_of(std::span<std::byte const> hidden) {
  auto out = p256_pair{};
  auto const secret = number_in(hidden);
  if (hidden.size() != out.hidden.size() || BN_is_zero(secret.get()) ||
      BN_cmp(secret.get(), EC_GROUP_get0_order(curve())) >= 0) {
    return std::nullopt;
  }
  auto const open = point{EC_POINT_new(curve())};
  CHECK(EC_POINT_mul(curve(), open.get(), secret.get(), nullptr, nullptr, nullptr) == 1);
  CHECK(EC_POINT_point2oct(curve(), open.get(), POINT_CONVERSION_UNCOMPRESSED, octets_in(out.shown),
                           out.shown.size(), nullptr) == out.shown.size());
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
  auto const x = big_number{BN_new()};
  auto const secret = number_in(ours.hidden);
  CHECK(EC_POINT_mul(curve(), both.get(), nullptr, open.get(), secret.get(), nullptr) == 1);
  CHECK(EC_POINT_get_affine_coordinates(curve(), both.get(), x.get(), nullptr, nullptr) == 1);
  CHECK(BN_bn2binpad(x.get(), octets_in(out), static_cast<int>(out.size())) == 32);
  return out;
}

std::array<std::byte, 64> es256(p256_pair const& ours, std::string_view text) {
  auto const key = signing_key(ours);
  auto const context = evp::digest_context{EVP_MD_CTX_new()};
  auto der = std::array<unsigned char, 80>{};
  auto size = der.size();
  CHECK(EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, key.get()) == 1);
  CHECK(EVP_DigestSign(context.get(), der.data(), &size, evp::octets(std::as_bytes(std::span{text})),
                       text.size()) == 1);
  auto const* at = static_cast<unsigned char const*>(der.data());
  auto const signature =
      owned<ECDSA_SIG, ECDSA_SIG_free>{d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(size))};
  auto out = std::array<std::byte, 64>{};
  auto const halves = std::span{out};
  BN_bn2binpad(ECDSA_SIG_get0_r(signature.get()), octets_in(halves.first(32)), 32);
  BN_bn2binpad(ECDSA_SIG_get0_s(signature.get()), octets_in(halves.last(32)), 32);
  return out;
}

}  // namespace chepiao::channels
