#include "retail/order_notices/order_words.h"

#include <gtest/gtest.h>

#include "test/retail/order_notices/a_journey.h"

namespace chepiao {
namespace {

using outbound::language;
using test::kToday;
using test::ticket_from_to;

TEST(words, of_money_have_its_smaller_unit) {
  EXPECT_EQ(words_of(minor_units{55'300}, currency{}), "CNY 553.00");
  EXPECT_EQ(words_of(minor_units{5}, currency{{'E', 'U', 'R'}}), "EUR 0.05");
  EXPECT_EQ(words_of(minor_units{1'200}, currency{{'J', 'P', 'Y'}}), "JPY 1200");
}

TEST(words, of_a_journey_name_each_train_once) {
  auto const world = test::two_trains();
  auto order = stored_order{};
  order.tickets = {ticket_from_to(0, 0, 1), ticket_from_to(0, 0, 1), ticket_from_to(1, 0, 1)};
  EXPECT_EQ(journey_of(world.schedule, order, ~std::uint64_t{0}, language::zh),
            "G1 Aton – Bton, 2026-11-22 08:00; G2 Bton – Cton, 2026-11-22 10:00");
  EXPECT_EQ(journey_of(world.schedule, order, 0b100, language::zh),
            "G2 Bton – Cton, 2026-11-22 10:00");
}

TEST(words, of_a_journey_name_stations_in_the_language_of_the_message) {
  auto world = test::two_trains();
  world.schedule.stations[0].name_en = "Aton Central";
  auto order = stored_order{};
  order.tickets = {ticket_from_to(0, 0, 1)};
  EXPECT_EQ(journey_of(world.schedule, order, 1, language::en),
            "G1 Aton Central – Bton, 2026-11-22 08:00");
  EXPECT_EQ(journey_of(world.schedule, order, 1, language::zh), "G1 Aton – Bton, 2026-11-22 08:00");
}

// An old order after a new timetable was imported.
TEST(words, of_a_train_that_is_gone_are_its_day) {
  auto const world = test::two_trains();
  auto order = stored_order{};
  order.tickets = {ticket_from_to(7, 0, 1)};
  EXPECT_EQ(journey_of(world.schedule, order, 1, language::zh), to_text(kToday));
}

}  // namespace
}  // namespace chepiao
