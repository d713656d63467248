#include "sales/read_model/past_sales.h"

#include <array>
#include <chrono>

#include <gtest/gtest.h>

#include "platform/db/sql.h"
#include "test/sales/read_model/some_orders.h"
#include "test/support/temporary_folder.h"

namespace chepiao::past_sales_tests {
namespace {

TEST(past_sales, are_read_from_the_first_order_that_can_matter) {
  auto const folder = test::temporary_folder{};
  auto const departure = test::ticket_in_seat(0).departure;
  auto route = dated_itinerary{.day_start = test::kMorning,
                               .run = {.numbers = {"G1"}, .kind = "G", .stops = {}}};
  route.run.stops.resize(6);
  {
    auto store = order_store{folder.path()};
    test::apply(
        store, 1,
        {departure_opened{.departure = departure, .stops = 6, .classes = {}, .route = route}});
    auto number = std::uint64_t{0};
    for (auto const days_before : {900, 800, 700, 500, 400, 365, 30, 0}) {
      ++number;
      auto sale = test::record_of(
          {test::reservation(number, test::kAlice, 1), order_ticketed{test::order_number(number)}});
      sale.at = test::kMorning - std::chrono::days{days_before};
      auto const batch = order_store::batch{.seq = number + 1, .records = test::shared({sale})};
      store.apply({&batch, 1});
    }
  }
  // Unpacking one of these would throw.
  sql::connection{folder.path() / "store.db"}.execute(
      "UPDATE orders SET form = x'ff' WHERE order_no <= 2");
  auto tickets = 0U;
  visit_past_sales(folder.path(), std::array{departure.service}, departure.day, departure.day,
                   [&](sold_seats const& sold) { tickets += sold.tickets; });
  EXPECT_EQ(tickets, 3U);
}

}  // namespace
}  // namespace chepiao::past_sales_tests
