#include "server/compat12306/typed_password.h"

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include <openssl/evp.h>

#include "platform/text/base64url.h"

namespace chepiao::api::wire12306 {
namespace {

constexpr auto kKey = std::string_view{"tiekeyuankp12306"};
constexpr auto kBlock = std::size_t{16};

struct context_free {
  void operator()(EVP_CIPHER_CTX* what) const { EVP_CIPHER_CTX_free(what); }
};

unsigned char const* octets(void const* bytes) {
  return static_cast<unsigned char const*>(bytes);
}

std::optional<std::string> decrypted(std::span<std::byte const> sealed) {
  auto const context = std::unique_ptr<EVP_CIPHER_CTX, context_free>{EVP_CIPHER_CTX_new()};
  auto out = std::string(sealed.size() + kBlock, '\0');
  auto* const to = reinterpret_cast<unsigned char*>(out.data());
  auto size = 0;
  auto rest = 0;
  auto const is_good = context != nullptr &&
                       EVP_DecryptInit_ex(context.get(), EVP_sm4_ecb(), nullptr,
                                          octets(kKey.data()), nullptr) == 1 &&
                       EVP_DecryptUpdate(context.get(), to, &size, octets(sealed.data()),
                                         static_cast<int>(sealed.size())) == 1 &&
                       EVP_DecryptFinal_ex(context.get(), to + size, &rest) == 1;
  out.resize(static_cast<std::size_t>(size + rest));
  return is_good ? std::optional{std::move(out)} : std::nullopt;
}

}  // namespace

std::string typed_password(std::string_view sent) {
  if (sent.starts_with('@')) {
    auto const sealed = from_base64(sent.substr(1));
    if (sealed && !sealed->empty() && sealed->size() % kBlock == 0) {
      if (auto typed = decrypted(*sealed)) {
        return *std::move(typed);
      }
    }
  }
  return std::string{sent};
}

}  // namespace chepiao::api::wire12306
