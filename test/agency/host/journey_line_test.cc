#include "agency/host/journey_line.h"

#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

namespace chepiao::host {
namespace {

TEST(host_change_lines, say_what_was_sold_and_what_is_expected) {
  auto const at = [](char const* time) {
    return leg_end{.station = {}, .at = parse_rfc3339(time).value(), .utc_offset = seconds{28'800}};
  };
  auto route = ticket_route{.sold = {.departure = {},
                                     .numbers = {"G1"},
                                     .kind = "G",
                                     .from = at("2026-11-25T07:00:00+08:00"),
                                     .to = at("2026-11-25T11:29:00+08:00")}};
  EXPECT_TRUE(change_lines(route).empty());

  auto earlier = route.sold;
  earlier.from.at -= std::chrono::hours{1};
  route.changed = earlier;
  route.status = {.departure_delay = seconds{600}, .departure_platform = "7A"};
  route.fee_free = true;
  EXPECT_EQ(change_lines(route),
            (std::vector<std::string>{"SCHEDULE CHANGE - SOLD AS G1 25NOV26 0700 1129",
                                      "DELAYED - EXPECTED G1 25NOV26 0610 1129", "PLATFORM 7A",
                                      "REFUND OR CHANGE WITHOUT FEE"}));
}

}  // namespace
}  // namespace chepiao::host
