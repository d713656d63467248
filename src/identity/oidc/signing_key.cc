#include "identity/oidc/signing_key.h"

#include <algorithm>
#include <array>
#include <utility>

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ecdsa.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <boost/json.hpp>

#include "identity/oidc/text_at.h"
#include "platform/crypto/evp.h"
#include "platform/text/base64url.h"

namespace chepiao::oidc {
namespace {

namespace json = boost::json;

constexpr auto kKeysMax = std::size_t{32};
constexpr auto kRsaBytesMin = std::size_t{256};
constexpr auto kRsaBytesMax = std::size_t{1024};
constexpr auto kPointBytes = std::size_t{32};

using number = std::unique_ptr<BIGNUM, evp::freed<BN_free>>;
using builder = std::unique_ptr<OSSL_PARAM_BLD, evp::freed<OSSL_PARAM_BLD_free>>;
using parameters = std::unique_ptr<OSSL_PARAM, evp::freed<OSSL_PARAM_free>>;
using key_context = std::unique_ptr<EVP_PKEY_CTX, evp::freed<EVP_PKEY_CTX_free>>;
using digest_context = std::unique_ptr<EVP_MD_CTX, evp::freed<EVP_MD_CTX_free>>;
using ecdsa_pair = std::unique_ptr<ECDSA_SIG, evp::freed<ECDSA_SIG_free>>;

unsigned char const* bytes_of(std::string_view text) {
  return reinterpret_cast<unsigned char const*>(text.data());
}

number number_of(std::string_view big_endian) {
  return number{BN_bin2bn(bytes_of(big_endian), static_cast<int>(big_endian.size()), nullptr)};
}

std::string bytes_at(json::object const& from, std::string_view name) {
  auto const bytes = from_base64url(text_at(from, name));
  return bytes ? std::string{reinterpret_cast<char const*>(bytes->data()), bytes->size()}
               : std::string{};
}

std::shared_ptr<EVP_PKEY> made_of(char const* kind, OSSL_PARAM_BLD* built) {
  auto const all = parameters{OSSL_PARAM_BLD_to_param(built)};
  auto const context = key_context{EVP_PKEY_CTX_new_from_name(nullptr, kind, nullptr)};
  auto* key = static_cast<EVP_PKEY*>(nullptr);
  auto const is_made = all && context && EVP_PKEY_fromdata_init(context.get()) == 1 &&
                       EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_PUBLIC_KEY, all.get()) == 1;
  return {is_made ? key : nullptr, EVP_PKEY_free};
}

std::shared_ptr<EVP_PKEY> rsa_key(json::object const& from) {
  auto const n = bytes_at(from, "n");
  auto const e = bytes_at(from, "e");
  if (n.size() < kRsaBytesMin || n.size() > kRsaBytesMax || e.empty() || e.size() > 8) {
    return nullptr;
  }
  auto const modulus = number_of(n);
  auto const exponent = number_of(e);
  auto const built = builder{OSSL_PARAM_BLD_new()};
  OSSL_PARAM_BLD_push_BN(built.get(), OSSL_PKEY_PARAM_RSA_N, modulus.get());
  OSSL_PARAM_BLD_push_BN(built.get(), OSSL_PKEY_PARAM_RSA_E, exponent.get());
  return made_of("RSA", built.get());
}

std::shared_ptr<EVP_PKEY> p256_key(json::object const& from) {
  auto const x = bytes_at(from, "x");
  auto const y = bytes_at(from, "y");
  if (text_at(from, "crv") != "P-256" || x.size() != kPointBytes || y.size() != kPointBytes) {
    return nullptr;
  }
  auto const point = '\x04' + x + y;  // uncompressed
  auto const built = builder{OSSL_PARAM_BLD_new()};
  OSSL_PARAM_BLD_push_utf8_string(built.get(), OSSL_PKEY_PARAM_GROUP_NAME, "P-256", 0);
  OSSL_PARAM_BLD_push_octet_string(built.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(),
                                   point.size());
  return made_of("EC", built.get());
}

std::optional<signing_key> key_in(json::object const& from) {
  auto const use = text_at(from, "use");
  if (!use.empty() && use != "sig") {
    return std::nullopt;
  }
  auto const kind = text_at(from, "kty");
  auto const is_rsa = kind == "RSA";
  auto const fits = is_rsa ? algorithm::rs256 : algorithm::es256;
  auto const says = text_at(from, "alg");
  if ((!is_rsa && kind != "EC") || (!says.empty() && says != text_of(fits))) {
    return std::nullopt;
  }
  auto key = is_rsa ? rsa_key(from) : p256_key(from);
  return key ? std::optional{signing_key{text_at(from, "kid"), fits, std::move(key)}}
             : std::nullopt;
}

// JWS has both numbers side by side, OpenSSL wants them in DER.
std::string to_der(std::string_view raw) {
  if (raw.size() != 2 * kPointBytes) {
    return {};
  }
  auto const pair = ecdsa_pair{ECDSA_SIG_new()};
  auto r = number_of(raw.substr(0, kPointBytes));
  auto s = number_of(raw.substr(kPointBytes));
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
  auto const context = digest_context{EVP_MD_CTX_new()};
  return !shown.empty() && context &&
         EVP_DigestVerifyInit(context.get(), nullptr, EVP_sha256(), nullptr, key_.get()) == 1 &&
         EVP_DigestVerify(context.get(), bytes_of(shown), shown.size(), bytes_of(text),
                          text.size()) == 1;
}

std::optional<std::vector<signing_key>> read_keys(std::string_view text) {
  auto failed = json::error_code{};
  auto const set = json::parse(text, failed);
  auto const* const object = failed ? nullptr : set.if_object();
  auto const* const keys = object != nullptr ? object->if_contains("keys") : nullptr;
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
