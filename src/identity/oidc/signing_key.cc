#include "identity/oidc/signing_key.h"

#include <array>
#include <utility>

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ecdsa.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <boost/json.hpp>

#include "platform/crypto/evp.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/json_members.h"

namespace chepiao::oidc {
namespace {

namespace json = boost::json;

constexpr auto kKeysMax = std::size_t{32};
constexpr auto kRsaBytesMin = std::size_t{256};
constexpr auto kRsaBytesMax = std::size_t{1024};
constexpr auto kPointBytes = std::size_t{32};

std::string bytes_at(json::object const& from, std::string_view name) {
  auto const bytes = from_base64url(string_at(from, name));
  return bytes ? std::string{chars_of(*bytes)} : std::string{};
}

std::shared_ptr<EVP_PKEY> rsa_key(json::object const& from) {
  auto const n = bytes_at(from, "n");
  auto const e = bytes_at(from, "e");
  if (n.size() < kRsaBytesMin || n.size() > kRsaBytesMax || e.empty() || e.size() > 8) {
    return nullptr;
  }
  auto const modulus = evp::to_number(bytes_of(n));
  auto const exponent = evp::to_number(bytes_of(e));
  auto const built = evp::param_builder{OSSL_PARAM_BLD_new()};
  OSSL_PARAM_BLD_push_BN(built.get(), OSSL_PKEY_PARAM_RSA_N, modulus.get());
  OSSL_PARAM_BLD_push_BN(built.get(), OSSL_PKEY_PARAM_RSA_E, exponent.get());
  return evp::build_key("RSA", EVP_PKEY_PUBLIC_KEY, built);
}

std::shared_ptr<EVP_PKEY> p256_key(json::object const& from) {
  auto const x = bytes_at(from, "x");
  auto const y = bytes_at(from, "y");
  if (string_at(from, "crv") != "P-256" || x.size() != kPointBytes || y.size() != kPointBytes) {
    return nullptr;
  }
  auto const point = '\x04' + x + y;  // uncompressed
  auto const built = evp::param_builder{OSSL_PARAM_BLD_new()};
  OSSL_PARAM_BLD_push_utf8_string(built.get(), OSSL_PKEY_PARAM_GROUP_NAME, "P-256", 0);
  OSSL_PARAM_BLD_push_octet_string(built.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(),
                                   point.size());
  return evp::build_key("EC", EVP_PKEY_PUBLIC_KEY, built);
}

std::optional<signing_key> key_in(json::object const& from) {
  auto const use = string_at(from, "use");
  if (!use.empty() && use != "sig") {
    return std::nullopt;
  }
  auto const kind = string_at(from, "kty");
  auto const is_rsa = kind == "RSA";
  auto const fits = is_rsa ? algorithm::rs256 : algorithm::es256;
  auto const says = string_at(from, "alg");
  if ((!is_rsa && kind != "EC") || (!says.empty() && says != text_of(fits))) {
    return std::nullopt;
  }
  auto key = is_rsa ? rsa_key(from) : p256_key(from);
  return key ? std::optional{signing_key{std::string{string_at(from, "kid")}, fits, std::move(key)}}
             : std::nullopt;
}

// JWS has both numbers side by side, OpenSSL wants them in DER.
std::string to_der(std::string_view raw) {
  if (raw.size() != 2 * kPointBytes) {
    return {};
  }
  auto const pair = evp::ecdsa_signature{ECDSA_SIG_new()};
  auto r = evp::to_number(bytes_of(raw.substr(0, kPointBytes)));
  auto s = evp::to_number(bytes_of(raw.substr(kPointBytes)));
  if (!pair || ECDSA_SIG_set0(pair.get(), r.get(), s.get()) != 1) {
    return {};
  }
  static_cast<void>(r.release());  // the pair's now
  static_cast<void>(s.release());
  auto* der = static_cast<unsigned char*>(nullptr);
  auto const size = i2d_ECDSA_SIG(pair.get(), &der);
  auto out = size > 0 ? std::string{reinterpret_cast<char*>(der), static_cast<std::size_t>(size)}
                      : std::string{};
  OPENSSL_free(der);
  return out;
}

}  // namespace

std::optional<algorithm> algorithm_named(std::string_view name) {
  if (name == "RS256") return algorithm::rs256;
  if (name == "ES256") return algorithm::es256;
  return std::nullopt;
}

std::string_view text_of(algorithm a) {
  return a == algorithm::rs256 ? "RS256" : "ES256";
}

signing_key::signing_key(std::string id, algorithm a, std::shared_ptr<evp_pkey_st> key)
    : id_{std::move(id)}, algorithm_{a}, key_{std::move(key)} {}

bool signing_key::signed_this(std::string_view text, std::string_view signature) const {
  auto const shown = algorithm_ == algorithm::es256 ? to_der(signature) : std::string{signature};
  return !shown.empty() && evp::verify(key_.get(), EVP_sha256(), bytes_of(text), bytes_of(shown));
}

std::optional<std::vector<signing_key>> read_keys(std::string_view text) {
  auto const set = parse_object(text);
  auto const* const keys = set ? set->if_contains("keys") : nullptr;
  if (keys == nullptr || !keys->is_array()) {
    return std::nullopt;
  }
  auto out = std::vector<signing_key>{};
  for (auto const& each : keys->get_array()) {
    auto found =
        each.is_object() && out.size() < kKeysMax ? key_in(each.get_object()) : std::nullopt;
    if (found) {
      out.push_back(*std::move(found));
    }
  }
  return out;
}

}  // namespace chepiao::oidc
