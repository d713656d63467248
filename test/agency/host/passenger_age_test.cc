#include <string>
#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/agency/host/host_desk.h"

namespace chepiao::test::host_passenger_age_tests {
namespace {

// The screen after booking an adult and a child of 15.
std::string book_with_child_fares_until(int age_max) {
  auto world = agency_world();
  world.prices.categories = {{.name = {"child", "儿童", "Child"}, .age_max = age_max}};
  auto desk = host_desk{std::move(world)};
  for (auto const* command :
       {"SI:BJP001", "SS:G1/O/25NOV/BJPSHH/2", "NM:1张三1张小明CHD", "CT:13800138000",
        "SSR FOID CR HK/NI110105196111230029/P1", "SSR FOID CR HK/NI11010120110501001X/P2"}) {
    desk.type(host_desk::kWang, command);
  }
  return desk.type(host_desk::kWang, "@").text;
}

TEST(host_ages, are_those_of_the_operators_passenger_types) {
  EXPECT_THAT(book_with_child_fares_until(15), testing::HasSubstr("HK2"));
  EXPECT_THAT(book_with_child_fares_until(14), testing::HasSubstr("AGE DOES NOT FIT"));
}

}  // namespace
}  // namespace chepiao::test::host_passenger_age_tests
