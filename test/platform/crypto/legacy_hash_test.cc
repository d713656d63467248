#include "platform/crypto/legacy_hash.h"

#include <gtest/gtest.h>

#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

// RFC 1321, RFC 3174 and RFC 2202.
TEST(legacy_hash, matches_the_published_vectors) {
  EXPECT_EQ(to_hex(md5_of(bytes_of("abc"))), "900150983cd24fb0d6963f7d28e17f72");
  EXPECT_EQ(to_hex(sha1_of(bytes_of("abc"))), "a9993e364706816aba3e25717850c26c9cd0d89d");
  EXPECT_EQ(to_hex(hmac_sha1(bytes_of("Jefe"), bytes_of("what do ya want for nothing?"))),
            "effcdf6ae5eb2fa2d27416d5f184df9c259a7c79");
}

}  // namespace
}  // namespace chepiao
