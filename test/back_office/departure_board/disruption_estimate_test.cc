#include "back_office/departure_board/disruption_estimate.h"

#include <string>

#include <gtest/gtest.h>

namespace chepiao::disruption_estimate_tests {
namespace {

formation vehicle_with_seat(std::string const& label) {
  return {.name = "bus",
          .coaches = {{.number = "01", .type_name = "B"}},
          .classes = {{.seats = {{.label = label}, {.label = "5A"}}}}};
}

// One passenger on seat 1A of coach "1", which belongs to the extra "chair".
class coach_swap_estimate : public testing::Test {
 protected:
  coach_swap_estimate() {
    products.products.push_back(
        {.name = {"chair"}, .kind = product_kind::extra, .seats = {"1A", "2A"}});
    chart.departure.stops = 2;
    chart.tickets.emplace_back();
    ticket().to = stop_index{1};
    ticket().coach = "1";
    ticket().label = "1A";
  }

  held_ticket& ticket() { return chart.tickets.front().ticket; }
  disruption_estimate with_seat(std::string const& label) const {
    return estimate_coach_swap(chart, vehicle_with_seat(label), products);
  }

  product_book products;
  departure_chart chart;
};

TEST_F(coach_swap_estimate, knows_a_coach_by_any_of_its_names) {
  EXPECT_EQ(with_seat("1A").passengers, 0);
  ticket().coach = "A";
  EXPECT_EQ(with_seat("1A").passengers, 1);
  auto const old = vehicle_with_seat("1A");
  chart.coaches = &old;
  EXPECT_EQ(with_seat("1A").passengers, 0);
}

TEST_F(coach_swap_estimate, counts_who_may_be_without_the_seat_of_their_extra) {
  EXPECT_EQ(with_seat("2A").without_extra_seat, 0);
  ticket().offer.edit().extras.push_back({.name = {"chair"}});
  EXPECT_EQ(with_seat("2A").without_extra_seat, 1);
  EXPECT_EQ(with_seat("1A").without_extra_seat, 0);
  ticket().label = "5A";
  EXPECT_EQ(with_seat("1A").without_extra_seat, 1);
}

}  // namespace
}  // namespace chepiao::disruption_estimate_tests
