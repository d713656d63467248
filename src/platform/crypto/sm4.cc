#include "platform/crypto/sm4.h"

#include <utility>

#include "platform/base/check.h"
#include "platform/crypto/evp.h"
#include "platform/text/byte_view.h"

namespace chepiao {
namespace {

std::optional<std::string> run_sm4(std::string_view key,
                                   std::span<std::byte const> input,
                                   bool encrypts) {
  constexpr auto kBlockSize = std::size_t{16};
  CHECK(key.size() == kBlockSize);
  auto const context = evp::cipher_context{EVP_CIPHER_CTX_new()};
  auto out = std::string(input.size() + kBlockSize, '\0');
  auto* const to = reinterpret_cast<unsigned char*>(out.data());
  auto size = 0;
  auto rest = 0;
  if (!context ||
      EVP_CipherInit_ex(context.get(), EVP_sm4_ecb(), nullptr, evp::octets(bytes_of(key)), nullptr,
                        encrypts ? 1 : 0) != 1 ||
      EVP_CipherUpdate(context.get(), to, &size, evp::octets(input),
                       static_cast<int>(input.size())) != 1 ||
      EVP_CipherFinal_ex(context.get(), to + size, &rest) != 1) {
    return std::nullopt;
  }
  out.resize(static_cast<std::size_t>(size) + static_cast<std::size_t>(rest));
  return out;
}

}  // namespace

std::string sm4_ecb_encrypt(std::string_view key, std::string_view plain) {
  auto out = run_sm4(key, bytes_of(plain), true);
  CHECK(out.has_value());
  return std::move(out).value_or("");
}

std::optional<std::string> sm4_ecb_decrypt(std::string_view key, std::span<std::byte const> input) {
  return run_sm4(key, input, false);
}

}  // namespace chepiao
