#include "server/wiring/country_in_force.h"

#include <optional>

#include <gtest/gtest.h>

#include "platform/i18n/operator_country.h"
#include "sales/live_catalog/live_catalog.h"

namespace chepiao::app::country_in_force_tests {
namespace {

shared_catalog catalog_in(std::string country) {
  auto catalog = std::make_shared<catalog_snapshot>();
  catalog->country = std::move(country);
  return catalog;
}

TEST(country_in_force, outlives_the_follower_of_a_node_that_takes_over) {
  auto of_follower = live_catalog{catalog_in("DE")};
  auto of_leader = live_catalog{catalog_in("DE")};
  auto follower = std::optional<country_in_force>{std::in_place, of_follower};
  auto const leader = country_in_force{of_leader};

  follower.reset();
  EXPECT_EQ(operator_country(), "DE");

  of_leader.prepare(catalog_in("AT"))();
  EXPECT_EQ(operator_country(), "AT");
}

}  // namespace
}  // namespace chepiao::app::country_in_force_tests
