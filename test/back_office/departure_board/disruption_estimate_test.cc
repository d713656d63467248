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

TEST(coach_swap_estimate, counts_who_would_have_no_seat_of_their_extra) {
  auto products = product_book{};
  products.products.push_back({.name = {"chair"}, .kind = product_kind::extra, .seats = {"1A"}});
  auto chart = departure_chart{};
  chart.departure.stops = 2;
  auto& ticket = chart.tickets.emplace_back().ticket;
  ticket.to = stop_index{1};
  auto const without_seat_in = [&](std::string const& label) {
    return estimate_coach_swap(chart, vehicle_with_seat(label), products).without_extra_seat;
  };
  EXPECT_EQ(without_seat_in("2A"), 0);

  ticket.offer.edit().extras.push_back({.name = {"chair"}});
  EXPECT_EQ(without_seat_in("2A"), 1);
  EXPECT_EQ(without_seat_in("1A"), 0);
}

}  // namespace
}  // namespace chepiao::disruption_estimate_tests
