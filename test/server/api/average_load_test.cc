#include <chrono>

#include "test/server/api/booking_shop.h"

namespace chepiao::test::average_load_tests {
namespace {

small_world two_buses() {
  auto out = small_world{};
  for (auto const* const number : {"G1", "G2"}) {
    out.add(
        {.number = number, .stops = {"Aton", "Bton"}, .classes = {{.code = "second", .seats = 8}}});
  }
  out.finish();
  return out;
}

class average_load : public booking_shop {
 protected:
  average_load() : booking_shop{sale_limits::guest_rule::on, two_buses()} {}

  std::string load_on(service_day day, std::string const& filter = "") {
    auto const report = accepted(
        send("GET",
             fmt::format("admin/reports/segment-load?from={0}&until={0}{1}", to_text(day), filter),
             {}, staff));
    return at(report, "/totals/load_permille") + " of " + at(report, "/totals/departures");
  }
};

TEST_F(average_load, counts_empty_departures_since_the_service_began) {
  buy({ride("G1")}, 2);
  EXPECT_EQ(load_on(kToday + 1), "125 of 2");
  EXPECT_EQ(load_on(kToday + 1, "&train=G2"), "0 of 1");
  world.advance(std::chrono::days{1});
  staff = world.sign_in("staff");
  EXPECT_EQ(at(accepted(send("GET", "admin/dashboard", {}, staff)), "/load_permille"), "125");
  EXPECT_EQ(load_on(kToday), "0 of 2");
  EXPECT_TRUE(load_on(kToday + -1).ends_with(" of 0"));
  staff_post("departures/" + departure(1, 2) + "/cancel");
  EXPECT_EQ(load_on(kToday + 2), "0 of 1");
}

}  // namespace
}  // namespace chepiao::test::average_load_tests
