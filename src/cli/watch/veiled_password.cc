#include "cli/watch/wire_session.h"
#include "platform/crypto/sm4.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"

namespace chepiao::upstream {
namespace {

constexpr auto kKey = std::string_view{"tiekeyuankp12306"};

}  // namespace

std::string veiled_password(std::string const& plain) {
  return '@' + to_base64(bytes_of(sm4_ecb_encrypt(kKey, plain)));
}

}  // namespace chepiao::upstream
