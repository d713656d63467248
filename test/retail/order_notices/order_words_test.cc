#include "retail/order_notices/order_words.h"

#include <gtest/gtest.h>

#include "platform/i18n/local_format.h"
#include "test/retail/order_notices/a_journey.h"

namespace chepiao {
namespace {

using outbound::language;
using test::kToday;

ticket_route route_on(test::small_world const& world, std::size_t service) {
  return {.sold = leg_of(world.schedule, world.schedule.services.at(service), kToday, stop_index{0},
                         stop_index{1})};
}

TEST(words, of_money_have_its_smaller_unit) {
  EXPECT_EQ(printed_money(minor_units{55'300}, currency{}, language::en), "CNY 553.00");
  EXPECT_EQ(printed_money(minor_units{5}, currency{{'E', 'U', 'R'}}, language::en), "EUR 0.05");
  EXPECT_EQ(printed_money(minor_units{1'200}, currency{{'J', 'P', 'Y'}}, language::en), "JPY 1200");
}

TEST(words, of_a_journey_name_each_train_once) {
  auto const world = test::two_trains();
  auto order = order_view{};
  order.routes = {route_on(world, 0), route_on(world, 0), route_on(world, 1)};
  EXPECT_EQ(journey_of(world.schedule, order, ticket_mask::all(), language::zh),
            "G1 Aton – Bton, 2026-11-22 08:00; G2 Bton – Cton, 2026-11-22 10:00");
  EXPECT_EQ(journey_of(world.schedule, order, ticket_bit(2), language::zh),
            "G2 Bton – Cton, 2026-11-22 10:00");
}

TEST(words, of_a_journey_name_stations_in_the_language_of_the_message) {
  auto world = test::two_trains();
  world.schedule.stations[0].name_en = "Aton Central";
  auto order = order_view{};
  order.routes = {route_on(world, 0)};
  EXPECT_EQ(journey_of(world.schedule, order, ticket_bit(0), language::en),
            "G1 Aton Central – Bton, 2026-11-22 08:00");
  EXPECT_EQ(journey_of(world.schedule, order, ticket_bit(0), language::zh),
            "G1 Aton – Bton, 2026-11-22 08:00");
}

TEST(words, of_a_train_whose_route_is_unknown_are_its_day) {
  auto const world = test::two_trains();
  auto order = order_view{};
  order.routes.emplace_back().sold.departure = {service_id{7}, kToday};
  EXPECT_EQ(journey_of(world.schedule, order, ticket_bit(0), language::zh), to_text(kToday));
}

}  // namespace
}  // namespace chepiao
