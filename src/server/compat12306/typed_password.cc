#include "server/compat12306/typed_password.h"

#include <optional>

#include "platform/crypto/sm4.h"
#include "platform/text/base64url.h"

namespace chepiao::api::wire12306 {
namespace {

constexpr auto kKey = std::string_view{"tiekeyuankp12306"};

}  // namespace

std::string typed_password(std::string_view sent) {
  auto const encrypted = sent.starts_with('@') ? from_base64(sent.substr(1)) : std::nullopt;
  auto const typed = encrypted ? sm4_ecb_decrypt(kKey, *encrypted) : std::nullopt;
  return typed.value_or(std::string{sent});
}

}  // namespace chepiao::api::wire12306
