#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct evp_pkey_st;

namespace chepiao::oidc {

// How a provider signs, RFC 7518. Which one is ours to say, never the token's.
enum class algorithm : std::uint8_t {
  rs256,  // RSA PKCS #1 v1.5 with SHA-256, keys of 2048 bits and more
  es256,  // ECDSA on P-256 with SHA-256
};
std::optional<algorithm> algorithm_named(std::string_view);  // "RS256"
std::string_view text_of(algorithm);

// A provider's public key.
class signing_key {
 public:
  signing_key(std::string id, algorithm, std::shared_ptr<evp_pkey_st>);

  std::string const& id() const { return id_; }
  algorithm signs_with() const { return algorithm_; }
  // `signature` as JWS has it: raw bytes.
  bool signed_this(std::string_view text, std::string_view signature) const;

 private:
  std::string id_;  // `kid`, may be empty
  algorithm algorithm_;
  std::shared_ptr<evp_pkey_st> key_;
};

// The keys for signatures in a JWK set (RFC 7517). Others, and those that are weak or malformed,
// are left out; nothing when the text is no JWK set.
std::optional<std::vector<signing_key>> read_keys(std::string_view json);

}  // namespace chepiao::oidc
