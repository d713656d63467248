#include <string>

#include <gtest/gtest.h>

#include "retail/watch/watch_checks.h"
#include "test/support/small_world.h"
#include "test/support/world_catalog.h"

namespace chepiao::test::watch_products_tests {
namespace {

TEST(watch_products, that_no_train_can_sell_to_the_party_are_refused) {
  auto world = small_world{};
  world.add({.number = "G1", .stops = {"A", "B"}, .classes = {{.code = "second", .seats = 4}}});
  world.prices.categories = {{.name = {"senior", "老年", "Senior"}}};
  world.products = product_book::parse(R"(product = [
    { code = "staff", channels = ["counter"] },
    { code = "silver", passenger_types = ["senior"] },
    { code = "paused", on_sale = false },
    { code = "trunk", kind = "extra", channels = ["counter"] },
  ])",
                                       "products.toml");
  world.finish();
  auto const catalog = snapshot_of(world);
  auto const refused_field = [&](char const* fare, passenger_ref const& who) {
    auto wish = watch_wish{};
    wish.product = fare;
    wish.passengers = {who};
    auto const checked = check_watch_party(wish, catalog);
    return checked ? std::string{} : checked.error().field;
  };
  EXPECT_EQ(refused_field("staff", {}), "product");
  EXPECT_EQ(refused_field("silver", {}), "product");
  EXPECT_EQ(refused_field("silver", {.category = "senior"}), "");
  EXPECT_EQ(refused_field("paused", {}), "");
  EXPECT_EQ(refused_field("", {.extras = {{.code = "trunk"}}}), "passengers[0].extras");
  EXPECT_EQ(refused_field("", {.category = "removed"}), "passengers[0].type");
}

}  // namespace
}  // namespace chepiao::test::watch_products_tests
