#include <memory>
#include <span>

#include <openssl/evp.h>

#include "cli/watch/wire_session.h"
#include "platform/base/check.h"
#include "platform/text/base64url.h"

namespace chepiao::upstream {
namespace {

constexpr auto kKey = std::string_view{"tiekeyuankp12306"};
constexpr auto kBlock = std::size_t{16};

struct free_context {
  void operator()(EVP_CIPHER_CTX* what) const { EVP_CIPHER_CTX_free(what); }
};

unsigned char const* octets(std::string_view text) {
  return reinterpret_cast<unsigned char const*>(text.data());
}

}  // namespace

std::string veiled_password(std::string const& plain) {
  auto const context = std::unique_ptr<EVP_CIPHER_CTX, free_context>{EVP_CIPHER_CTX_new()};
  auto out = std::string(plain.size() + kBlock, '\0');
  auto* const to = reinterpret_cast<unsigned char*>(out.data());
  auto size = 0;
  auto rest = 0;
  CHECK(context != nullptr);
  CHECK(EVP_EncryptInit_ex(context.get(), EVP_sm4_ecb(), nullptr, octets(kKey), nullptr) == 1);
  CHECK(EVP_EncryptUpdate(context.get(), to, &size, octets(plain),
                          static_cast<int>(plain.size())) == 1);
  CHECK(EVP_EncryptFinal_ex(context.get(), to + size, &rest) == 1);
  out.resize(static_cast<std::size_t>(size + rest));
  return '@' + to_base64(std::as_bytes(std::span{out}));
}

}  // namespace chepiao::upstream
