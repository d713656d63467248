#include "retail/documents/ticket_seal.h"

#include <gtest/gtest.h>

#include "platform/text/base64url.h"
#include "test/retail/documents/some_tickets.h"

namespace chepiao {
namespace {

TEST(ticket_seal, is_opened_by_whoever_has_the_public_key) {
  auto const seal = test::some_seal();
  auto const barcode = seal.seal(test::some_claims());
  EXPECT_EQ(open_seal(seal.public_key(), barcode), test::some_claims());
  EXPECT_EQ(barcode, seal.seal(test::some_claims())) << "the same ticket has one barcode";
}

// RFC 8032, section 7.1, test 1.
TEST(ticket_seal, has_the_public_key_that_the_standard_says) {
  auto seed = digest256{};
  auto const bytes = from_base64url("nWGxne_9WmC6hEr0kuwsxERJxWl7MmkZcDusAxyuf2A");
  ASSERT_TRUE(bytes && bytes->size() == seed.size());
  std::ranges::copy(*bytes, seed.begin());
  EXPECT_EQ(to_base64url(ticket_seal{seed}.public_key()),
            "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo");
}

TEST(ticket_seal, is_broken_by_every_change) {
  auto const seal = test::some_seal();
  auto const barcode = seal.seal(test::some_claims());
  for (auto i = std::size_t{0}; i < barcode.size(); ++i) {
    for (auto const other : {'A', 'z', '0', '_'}) {
      auto changed = barcode;
      changed[i] = other;
      EXPECT_EQ(open_seal(seal.public_key(), changed).has_value(), changed == barcode) << i;
    }
    EXPECT_FALSE(open_seal(seal.public_key(), barcode.substr(0, i)));
  }
  EXPECT_FALSE(open_seal(seal.public_key(), barcode + "A"));
  auto other = digest256{};
  other.fill(std::byte{8});
  EXPECT_FALSE(open_seal(ticket_seal{other}.public_key(), barcode));
}

TEST(ticket_seal, opens_nothing_that_is_no_ticket) {
  auto const key = test::some_seal().public_key();
  for (auto const* text : {"", "CP1", "CP1AAAA", "chepiao:1:x", "https://example.org/"}) {
    EXPECT_FALSE(open_seal(key, text)) << text;
  }
  EXPECT_FALSE(open_seal(key, "CP1" + std::string(100'000, 'A')));
}

TEST(pass_barcode, is_never_taken_for_a_ticket_nor_a_ticket_for_it) {
  auto const seal = test::some_seal();
  auto const pass = test::some_claims().ticket.order;
  auto barcode = seal.seal_pass(pass);
  EXPECT_EQ(open_pass_seal(seal.public_key(), barcode), pass);
  EXPECT_FALSE(open_seal(seal.public_key(), barcode));
  EXPECT_FALSE(open_pass_seal(seal.public_key(), seal.seal(test::some_claims())));
  barcode[5] = barcode[5] == 'A' ? 'B' : 'A';
  EXPECT_FALSE(open_pass_seal(seal.public_key(), barcode));
}

}  // namespace
}  // namespace chepiao
