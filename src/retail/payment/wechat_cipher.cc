#include "retail/payment/wechat_cipher.h"

#include <memory>
#include <span>

#include <openssl/evp.h>

#include "platform/crypto/rsa.h"
#include "retail/payment/json_parts.h"

namespace chepiao::payment {
namespace {

constexpr auto kSealSize = std::size_t{16};
constexpr auto kKeySize = std::size_t{32};
constexpr auto kResourceNonceSize = std::size_t{12};

unsigned char const* octets(std::string_view text) {
  return reinterpret_cast<unsigned char const*>(text.data());
}

}  // namespace

std::optional<std::string> open_resource(std::string_view api_key,
                                         boost::json::object const& sealed) {
  auto bytes = from_base64(text_in(sealed, "ciphertext"));
  auto const nonce = text_in(sealed, "nonce");
  auto const about = text_in(sealed, "associated_data");
  auto const job = std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)>{
      EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free};
  if (text_in(sealed, "algorithm") != "AEAD_AES_256_GCM" || !bytes || bytes->size() < kSealSize ||
      nonce.size() != kResourceNonceSize || api_key.size() != kKeySize || job == nullptr) {
    return std::nullopt;
  }
  auto const size = static_cast<int>(bytes->size() - kSealSize);
  auto* const from = reinterpret_cast<unsigned char*>(bytes->data());
  auto out = std::string(bytes->size(), '\0');
  auto* const to = reinterpret_cast<unsigned char*>(out.data());
  auto done = 0;
  auto const opens =
      EVP_DecryptInit_ex(job.get(), EVP_aes_256_gcm(), nullptr, octets(api_key), octets(nonce)) ==
          1 &&
      EVP_DecryptUpdate(job.get(), nullptr, &done, octets(about), static_cast<int>(about.size())) ==
          1 &&
      EVP_DecryptUpdate(job.get(), to, &done, from, size) == 1 &&
      EVP_CIPHER_CTX_ctrl(job.get(), EVP_CTRL_GCM_SET_TAG, kSealSize, from + size) == 1 &&
      EVP_DecryptFinal_ex(job.get(), to + done, &done) == 1;
  if (!opens) {
    return std::nullopt;
  }
  out.resize(bytes->size() - kSealSize);
  return out;
}

}  // namespace chepiao::payment
