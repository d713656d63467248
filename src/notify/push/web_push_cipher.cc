#include "notify/push/web_push_cipher.h"

#include <vector>

#include "notify/push/text.h"
#include "platform/base/check.h"
#include "platform/crypto/evp.h"
#include "platform/crypto/hash.h"

namespace chepiao::channels {
namespace {

constexpr auto kTagSize = std::size_t{16};
constexpr auto kLastRecord = '\x02';
// The size of a record, 4096, and that of the key after it (RFC 8188, section 2.1).
constexpr auto kHeadAfterSalt = std::string_view{"\x00\x00\x10\x00\x41", 5};

std::string text_of(std::span<std::byte const> bytes) {
  return {reinterpret_cast<char const*>(bytes.data()), bytes.size()};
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
  using cipher_context = std::unique_ptr<EVP_CIPHER_CTX, evp::freed<EVP_CIPHER_CTX_free>>;
  auto const context = cipher_context{EVP_CIPHER_CTX_new()};
  auto out = std::string(plain.size() + kTagSize, '\0');
  auto* const bytes = reinterpret_cast<unsigned char*>(out.data());
  auto size = 0;
  CHECK(EVP_EncryptInit_ex(context.get(), EVP_aes_128_gcm(), nullptr, evp::octets(key),
                           evp::octets(nonce)) == 1);
  CHECK(EVP_EncryptUpdate(context.get(), bytes, &size, evp::octets(bytes_of(plain)),
                          static_cast<int>(plain.size())) == 1);
  CHECK(EVP_EncryptFinal_ex(context.get(), bytes + size, &size) == 1);
  CHECK(EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_GCM_GET_TAG, static_cast<int>(kTagSize),
                            bytes + plain.size()) == 1);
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
