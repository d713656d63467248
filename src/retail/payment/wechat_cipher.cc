#include "retail/payment/wechat_cipher.h"

#include "platform/crypto/aes_gcm.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/json_members.h"

namespace chepiao::payment {
namespace {

constexpr auto kKeySize = std::size_t{32};

}  // namespace

std::optional<std::string> open_resource(std::string_view api_key,
                                         boost::json::object const& sealed) {
  auto const bytes = from_base64_lenient(string_at(sealed, "ciphertext"));
  auto const nonce = string_at(sealed, "nonce");
  if (string_at(sealed, "algorithm") != "AEAD_AES_256_GCM" || !bytes ||
      nonce.size() != aes_gcm::kNonceSize || api_key.size() != kKeySize) {
    return std::nullopt;
  }
  return aes_gcm::decrypt({.key = bytes_of(api_key),
                           .nonce = bytes_of(nonce),
                           .associated_data = bytes_of(string_at(sealed, "associated_data"))},
                          *bytes);
}

}  // namespace chepiao::payment
