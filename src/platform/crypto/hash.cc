#include "platform/crypto/hash.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include <openssl/crypto.h>
#include <openssl/evp.h>

#include "platform/base/check.h"
#include "platform/crypto/evp.h"

namespace chepiao {
namespace {

EVP_MD_CTX* digest_of(void* state) {
  return static_cast<EVP_MD_CTX*>(state);
}

// Fetching an algorithm by name takes longer than hashing a small record: fetch it once.
EVP_MD const* sha256_algorithm() {
  static auto const algorithm = EVP_MD_fetch(nullptr, "SHA256", nullptr);
  CHECK(algorithm != nullptr);
  return algorithm;
}

// Making a context takes longer than hashing a short text: each thread keeps an empty one. What is
// destroyed at a thread's end may hash, too, after the keeper is gone.
thread_local EVP_MD_CTX* spare = nullptr;
thread_local bool keeps_none = false;

struct context_keeper {
  ~context_keeper() {
    EVP_MD_CTX_free(std::exchange(spare, nullptr));
    keeps_none = true;
  }
};

EVP_MD_CTX* take_context() {
  auto* const taken = spare != nullptr ? std::exchange(spare, nullptr) : EVP_MD_CTX_new();
  CHECK(taken != nullptr);
  return taken;
}

void give_back(EVP_MD_CTX* done) {
  if (spare != nullptr || keeps_none) {
    return EVP_MD_CTX_free(done);
  }
  thread_local auto const keeper = context_keeper{};
  static_cast<void>(keeper);
  EVP_MD_CTX_reset(done);
  spare = done;
}

}  // namespace

sha256::sha256() : state_{take_context()} {
  CHECK(EVP_DigestInit_ex(digest_of(state_), sha256_algorithm(), nullptr) == 1);
}

sha256::sha256(sha256 const& other) : state_{take_context()} {
  CHECK(EVP_MD_CTX_copy_ex(digest_of(state_), digest_of(other.state_)) == 1);
}

sha256::~sha256() {
  give_back(digest_of(state_));
}

sha256& sha256::update(std::span<std::byte const> bytes) {
  CHECK(EVP_DigestUpdate(digest_of(state_), bytes.data(), bytes.size()) == 1);
  return *this;
}

sha256& sha256::update(std::string_view text) {
  return update(std::as_bytes(std::span{text.data(), text.size()}));
}

digest256 sha256::finish() {
  auto out = digest256{};
  CHECK(EVP_DigestFinal_ex(digest_of(state_), reinterpret_cast<unsigned char*>(out.data()),
                           nullptr) == 1);
  return out;
}

digest256 sha256_of(std::span<std::byte const> bytes) {
  return sha256{}.update(bytes).finish();
}

digest256 hmac_sha256(std::span<std::byte const> key, std::span<std::byte const> message) {
  auto out = digest256{};
  evp::hmac(sha256_algorithm(), key, message, out);
  return out;
}

digest128 first_half(digest256 const& whole) {
  auto out = digest128{};
  std::copy_n(whole.begin(), out.size(), out.begin());
  return out;
}

std::uint64_t first_u64(digest256 const& whole) {
  auto value = std::uint64_t{0};
  std::memcpy(&value, whole.data(), sizeof value);
  return value;
}

bool equal_in_constant_time(std::span<std::byte const> a, std::span<std::byte const> b) {
  return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

}  // namespace chepiao
