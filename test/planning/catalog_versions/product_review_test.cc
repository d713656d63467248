// What the review of a draft says about products.

#include <memory>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "planning/catalog_versions/product_difference.h"
#include "planning/catalog_versions/product_warnings.h"
#include "test/support/world_catalog.h"

namespace chepiao::product_review_tests {
namespace {

using testing::EndsWith;
using testing::StartsWith;

class product_review : public testing::Test {
 protected:
  // Three bicycles are sold on the second segment.
  product_review() {
    world.add({.number = "G1", .stops = {"A", "B", "C"}, .classes = {{"second", 10}}});
    world.finish();
    auto const counts = std::make_shared<free_counts>(
        departure.day, std::uint16_t{2}, std::vector<free_counts::class_shape>{{.seats = 10}});
    counts->count_use("bike", {stop_index{1}, stop_index{2}}, 3);
    seats.publish(departure, counts);
  }

  catalog_snapshot with(std::string const& product) const {
    auto out = test::snapshot_of(world);
    out.content.products = product.empty() ? "" : "product = [{" + product + "}]";
    out.products = product_book::parse(out.content.products, "products.toml");
    return out;
  }
  catalog_snapshot bikes(int capacity) const {
    return with("code = 'bike', kind = 'extra', amount = 9, capacity = " +
                std::to_string(capacity));
  }
  std::string warnings(catalog_snapshot const& from, catalog_snapshot const& to) const {
    auto out = std::string{};
    for (auto const& each : product_warnings(from, to, seats, std::vector{departure})) {
      out += std::string{each.code} + ": " + each.en;
    }
    return out;
  }

  test::small_world world;
  availability seats{1};
  departure_id departure{service_id{0}, service_day{20'800}};
};

TEST_F(product_review, names_the_departures_that_have_sold_more_than_a_new_capacity) {
  EXPECT_THAT(warnings(bikes(4), bikes(2)), EndsWith(to_text(departure.day) + " G1 (3)"));
  EXPECT_THAT(warnings(with("code = 'bike', kind = 'extra', amount = 9"), bikes(2)),
              StartsWith("extra_over_capacity"));
  EXPECT_THAT(warnings(bikes(4), with("")), StartsWith("extra_deleted"));
  EXPECT_EQ(warnings(bikes(4), bikes(3)), "");
  EXPECT_EQ(warnings(bikes(2), bikes(2)), "");
}

TEST_F(product_review, names_a_seat_that_no_vehicle_has_however_the_others_are_typed) {
  auto const next = with("code = 'chair', kind = 'extra', seats = ['1a', '1 01B', '1B 1C']");
  EXPECT_EQ(warnings(with(""), next), "unknown_seat: No vehicle has the seat “1B 1C” of “Chair”.");
}

TEST_F(product_review, warns_when_sold_cards_could_no_longer_be_used) {
  auto const gift = with("code = 'gift', kind = 'gift_card', amount = 9");
  auto const pass = std::string{"code = 'week', kind = 'pass', amount = 9, valid_days = 7"};
  auto vouchers_on = with("");
  vouchers_on.limits.vouchers = sale_limits::voucher_rule::on;
  EXPECT_THAT(warnings(gift, with("")), StartsWith("vouchers_hidden"));
  EXPECT_THAT(warnings(vouchers_on, with("")), StartsWith("vouchers_hidden"));
  EXPECT_EQ(warnings(gift, vouchers_on), "");
  EXPECT_THAT(warnings(with(pass), with("")), StartsWith("passes_hidden"));
  EXPECT_EQ(warnings(with(pass), with(pass + ", on_sale = false")), "");
}

TEST_F(product_review, does_not_count_the_implicit_standard_fare) {
  auto const flex = with("code = 'flex', default = true").content;
  auto const first = product_difference(with("").content, flex);
  EXPECT_EQ(first.added, 1U);
  EXPECT_EQ(first.removed, 0U);
  EXPECT_EQ(product_difference(flex, with("").content).added, 0U);
}

}  // namespace
}  // namespace chepiao::product_review_tests
