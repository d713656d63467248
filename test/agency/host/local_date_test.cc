#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/agency/host/host_desk.h"

namespace chepiao::test::host_local_date_tests {
namespace {

// G1 leaves BJP at 08:00 by the operator's clock, which is 16:00 of the day before at the station.
small_world western_world() {
  auto world = agency_world();
  world.schedule.stations[0].zone = "America/Los_Angeles";
  world.schedule.build_index();
  return world;
}

TEST(host_dates, are_those_at_the_boarding_station) {
  auto desk = host_desk{western_world()};
  auto const shown = [&](std::string const& command) {
    return desk.type(host_desk::kWang, command).text;
  };
  shown("SI:BJP001");
  for (auto const* command : {"AV:BJPSHH", "AV:BJPSHH/21NOV", "AV:BJPSHH/."}) {
    EXPECT_THAT(shown(command), testing::ContainsRegex("21NOV26.*G1 .*BJPSHH 1600")) << command;
  }
  EXPECT_THAT(shown("AV:G1/25NOV"), testing::HasSubstr("BJPSHH 1600"));
  EXPECT_THAT(shown("DSG:1"), testing::HasSubstr("25NOV26"));
  EXPECT_THAT(shown("SS:G1/O/21NOV/BJPSHH/1"), testing::HasSubstr("21NOV26BJPSHH DK1   1600"));
}

}  // namespace
}  // namespace chepiao::test::host_local_date_tests
