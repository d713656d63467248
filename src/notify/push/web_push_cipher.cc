#include "notify/push/web_push_cipher.h"

#include <vector>

#include "platform/crypto/aes_gcm.h"
#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"

namespace chepiao::channels {
namespace {

constexpr auto kLastRecord = '\x02';
// The size of a record, 4096, and that of the key after it (RFC 8188, section 2.1).
constexpr auto kHeadAfterSalt = std::string_view{"\x00\x00\x10\x00\x41", 5};

std::string text_of(std::span<std::byte const> bytes) {
  return std::string{chars_of(bytes)};
}

// HKDF (RFC 5869) for at most 32 bytes: one round is enough.
digest256 derived(std::span<std::byte const> salt,
                  std::span<std::byte const> secret,
                  std::string const& about) {
  return hmac_sha256(hmac_sha256(salt, secret), bytes_of(about + '\x01'));
}

// AES-128-GCM; the tag at the end.
std::string encrypted(std::string const& plain,
                      std::span<std::byte const> key,
                      std::span<std::byte const> nonce) {
  auto out = std::string(plain.size() + aes_gcm::kTagSize, '\0');
  aes_gcm::encrypt({.key = key, .nonce = nonce}, plain, std::as_writable_bytes(std::span{out}));
  return out;
}

}  // namespace

std::string sealed_for(browser const& to,
                       std::string_view text,
                       p256_pair const& sender,
                       std::array<std::byte, 16> const& salt) {
  auto const both = std::string{"WebPush: info\0", 14} + text_of(to.key) + text_of(sender.shown);
  auto const secret = derived(to.auth, shared_secret(sender, to.key), both);
  auto const key = derived(salt, secret, {"Content-Encoding: aes128gcm\0", 28});
  auto const nonce = derived(salt, secret, {"Content-Encoding: nonce\0", 24});
  return text_of(salt) + std::string{kHeadAfterSalt} + text_of(sender.shown) +
         encrypted(std::string{text} + kLastRecord, std::span{key}.first(16),
                   std::span{nonce}.first(12));
}

}  // namespace chepiao::channels
