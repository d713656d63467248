#include "platform/crypto/sm4.h"

#include <gtest/gtest.h>

#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"

namespace chepiao {
namespace {

// The expected bytes are those of `openssl enc -sm4-ecb`.
TEST(sm4, pads_encrypts_and_decrypts) {
  constexpr auto kKey = std::string_view{"tiekeyuankp12306"};
  auto const encrypted = sm4_ecb_encrypt(kKey, "correct horse");
  EXPECT_EQ(to_base64(bytes_of(encrypted)), "dmJcxbkUobrpi9qq/ScuCg==");
  EXPECT_EQ(sm4_ecb_decrypt(kKey, bytes_of(encrypted)), "correct horse");
  EXPECT_FALSE(sm4_ecb_decrypt(kKey, bytes_of(encrypted).first(15)));
  EXPECT_FALSE(sm4_ecb_decrypt(kKey, {}));
}

}  // namespace
}  // namespace chepiao
