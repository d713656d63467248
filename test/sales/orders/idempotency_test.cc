#include "sales/orders/idempotency.h"

#include <utility>

#include <gtest/gtest.h>

#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "sales/event/command_channel.h"

// Journals of release 0.1.0 hold these hashes. Each is the first half of the SHA-256 of the text
// in the comment above it.

namespace chepiao::sales::idempotency_tests {
namespace {

constexpr auto kAccount = account_id{0xAB};

TEST(idempotency, of_the_api_hashes_key_and_content_apart) {
  auto const content = content_digest({"POST", " ", "/api/v1/orders", "\n", "body"});
  auto const made = identify(order_source::api, kAccount, {.name = "k1", .content = content});
  // "00000000000000ab k1"
  EXPECT_EQ(to_hex(made.id.value), "7124e455e1fd9c15da9cd9ff41f0b0cb");
  // "POST /api/v1/orders\nbody"
  EXPECT_EQ(to_hex(made.digest), "960ce659bf6f1bcf9a89c8d8e22bfd26");
}

TEST(idempotency, of_the_host_has_a_prefix) {
  auto const made = identify(order_source::host, kAccount, {.name = "EOT #k1"});
  // "host 00000000000000ab EOT #k1"
  EXPECT_EQ(to_hex(made.id.value), "55707e9ec307d31c9f20a6d23c3e710b");
}

TEST(idempotency, names_the_channel_and_keeps_the_half_that_the_engine_compares) {
  auto const content = content_digest({"POST", " ", "/api/v1/orders", "\n", "body"});
  for (auto const& [source, channel] : {std::pair{order_source::api, sales_channel::web},
                                        std::pair{order_source::counter, sales_channel::counter},
                                        std::pair{order_source::host, sales_channel::agency}}) {
    auto const made = identify(source, kAccount, {.name = "k1", .content = content});
    EXPECT_EQ(to_hex(made.digest).substr(0, 16), "960ce659bf6f1bcf");
    EXPECT_EQ(command_channel({.identity = made, .result = {}, .events = {}}), channel);
  }
}

TEST(idempotency, without_content_uses_the_key_as_digest) {
  auto const made = identify(order_source::watch, kAccount, {.name = "job"});
  // "watch job 00000000000000ab job"
  EXPECT_EQ(to_hex(made.id.value), "28ffb39df7b7c8b45f449b93f2be2e83");
  EXPECT_EQ(made.digest, made.id.value);
}

TEST(idempotency, puts_the_action_before_the_account) {
  auto const made =
      identify(order_source::watch, kAccount, {.name = "job", .action = "waits after"});
  // "watch job waits after 00000000000000ab job"
  EXPECT_EQ(to_hex(made.id.value), "4850051c5bd60b0593bc75f11d61c76a");
}

}  // namespace
}  // namespace chepiao::sales::idempotency_tests
