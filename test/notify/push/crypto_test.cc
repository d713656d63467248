#include <gtest/gtest.h>

#include <algorithm>

#include "notify/push/web_push.h"
#include "notify/push/web_push_cipher.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "test/notify/push/world.h"

namespace chepiao::channels {
namespace {

std::vector<std::byte> bytes_in(std::string_view text) {
  return from_base64url(text).value();
}

// RFC 8291, section 5 and appendix A.
TEST(web_push, seals_as_in_the_example_of_its_rfc) {
  auto const sender = p256_pair_of(bytes_in("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw")).value();
  EXPECT_EQ(
      to_base64url(sender.shown),
      "BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8");
  auto const key = bytes_in(
      "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4");
  auto const auth = bytes_in("BTBZMqHH6r4Tts7J_aSIgg");
  auto salt = std::array<std::byte, 16>{};
  std::ranges::copy(bytes_in("DGv6ra1nlYgDCS1FRnbzlw"), salt.begin());
  auto const sealed = sealed_for({.key = key, .auth = auth},
                                 "When I grow up, I want to be a watermelon", sender, salt);
  EXPECT_EQ(
      to_base64url(bytes_of(sealed)),
      "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmY"
      "WAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexS"
      "gSxsj_Qulcy4a-fN");
}

TEST(web_push, comes_to_the_same_secret_on_both_sides) {
  auto chance = chepiao::test::seeded_rng{1};
  auto const one = new_p256_pair(chance);
  auto const other = new_p256_pair(chance);
  EXPECT_NE(one.hidden, other.hidden);
  EXPECT_EQ(shared_secret(one, other.shown), shared_secret(other, one.shown));
  auto bent = one.shown;
  bent.back() ^= std::byte{1};
  EXPECT_FALSE(is_p256_point(bent));
  EXPECT_FALSE(p256_pair_of(std::array<std::byte, 32>{}));
}

TEST(web_push, keeps_its_key_and_trusts_no_damaged_one) {
  auto here = test::world{};
  auto const made = web_push_sender(here.folder.path(), here.files, here.chance);
  EXPECT_EQ(web_push_sender(here.folder.path(), here.files, here.chance).hidden, made.hidden);
  auto const file = here.folder.path() / "web_push.key";
  auto const bytes = here.files.read(file, 1000).value();
  auto const text = std::string{reinterpret_cast<char const*>(bytes.data()), bytes.size()};
  EXPECT_TRUE(text.ends_with("\n" + to_base64url(made.shown) + "\n"));
  here.files.write_atomic(file, bytes_of("rubbish\n"));
  EXPECT_THROW(web_push_sender(here.folder.path(), here.files, here.chance), std::invalid_argument);
}

}  // namespace
}  // namespace chepiao::channels
