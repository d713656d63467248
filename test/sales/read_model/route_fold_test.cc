#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <vector>

#include "sales/read_model/order_schema.h"
#include "test/sales/read_model/some_orders.h"
#include "test/support/temporary_folder.h"

namespace chepiao::route_fold_tests {
namespace {

using test::order_number;

departure_id const kSoldOn = test::ticket_in_seat(0).departure;

// A stop for each letter, an hour apart. The test tickets go from the third to the sixth.
dated_itinerary route_through(std::string_view stations) {
  auto out = dated_itinerary{.day_start = test::kMorning,
                             .run = {.numbers = {"G1"}, .kind = "G", .stops = {}}};
  for (auto const letter : stations) {
    auto const at = static_cast<std::int32_t>(out.run.stops.size()) * 3600;
    auto const code = std::string(1, letter);
    out.run.stops.push_back({.station = {static_cast<station_id>(letter), code, code, code},
                             .arrives_s = at,
                             .departs_s = at});
  }
  return out;
}

departure_opened opening(std::optional<dated_itinerary> route) {
  return {.departure = kSoldOn, .stops = 6, .classes = {}, .route = std::move(route)};
}

tickets_refunded refund_of(std::uint8_t ticket) {
  return {.order = order_number(1), .tickets = {ticket}};
}

// The order, which must be the same whether each event has its own transaction or all share one.
stored_order folded(std::vector<event> const& events) {
  auto const one = test::temporary_folder{};
  auto const other = test::temporary_folder{};
  auto at_once = order_store{one.path()};
  auto stepwise = order_store{other.path()};
  test::apply(at_once, 1, events);
  for (auto i = std::size_t{0}; i < events.size(); ++i) {
    test::apply(stepwise, i + 1, {events[i]});
  }
  auto out = at_once.find(order_number(1)).value();
  EXPECT_EQ(out.routes, stepwise.find(order_number(1)).value().routes);
  EXPECT_EQ(out.tickets, stepwise.find(order_number(1)).value().tickets);
  return out;
}

std::vector<event> after_a_sale_of_two(std::vector<event> const& later) {
  auto out =
      std::vector<event>{opening(route_through("ABCDEF")), test::reservation(1, test::kAlice, 2),
                         order_ticketed{order_number(1)}};
  out.insert(out.end(), later.begin(), later.end());
  return out;
}

leg_facts sold_leg() {
  auto const route = route_through("ABCDEF");
  return leg_of(kSoldOn, route.run, route.day_start, stop_index{2}, stop_index{5});
}

TEST(stored_routes, follow_a_revision_only_for_live_tickets) {
  auto revised = test::revision(kSoldOn, route_through("AXBCDEF"));
  revised.successor.service = service_id{43};
  revised.tickets = {test::update_of(1, 1, 3, 6)};
  auto const order = folded(after_a_sale_of_two(
      {refund_of(0), revised,
       departure_status_set{revised.successor,
                            {{0, 0, 0, 60, 60, 60, 120}, {"", "", "", "7", "", "", ""}}}}));
  EXPECT_EQ(order.routes[0], ticket_route{.sold = sold_leg()});
  EXPECT_EQ(order.tickets[0].departure, kSoldOn);
  EXPECT_EQ(order.routes[1].sold, sold_leg());
  EXPECT_EQ(order.routes[1].current().from.at, sold_leg().from.at + seconds{3600});
  EXPECT_EQ(order.routes[1].status, (leg_status{false, seconds{60}, seconds{120}, "7", ""}));
  EXPECT_EQ(order.tickets[1].departure, revised.successor);
}

TEST(stored_routes, show_no_change_for_a_stop_added_later_on) {
  auto revised = test::revision(kSoldOn, route_through("ABCDEFG"));
  revised.tickets = {test::update_of(1, 0, 2, 5), test::update_of(1, 1, 2, 5)};
  EXPECT_EQ(folded(after_a_sale_of_two({revised})).routes[0], ticket_route{.sold = sold_leg()});
}

TEST(stored_routes, keep_the_leg_of_a_ticket_that_lost_its_stop) {
  auto revised = test::revision(kSoldOn, route_through("ABDEF"));
  revised.tickets = {test::update_of(1, 0, 0, 0), test::update_of(1, 1, 0, 0)};
  revised.tickets[0].place = revised.tickets[1].place = ticket_place::none;
  auto const lost = ticket_route{.sold = sold_leg(), .status = {.cancelled = true}};
  EXPECT_EQ(folded(after_a_sale_of_two({revised, refund_of(0)})).routes, (std::vector{lost, lost}));
}

TEST(stored_routes, say_whether_the_train_ran_when_the_ticket_ended) {
  auto const order = folded(after_a_sale_of_two(
      {refund_of(0), departure_shortened{kSoldOn, stop_index{0}, stop_index{4}, {}}, refund_of(1),
       test::revision(kSoldOn, route_through("ABCDEF"))}));
  EXPECT_FALSE(order.routes[0].status.cancelled);
  EXPECT_TRUE(order.routes[1].status.cancelled);
}

TEST(stored_routes, stay_when_the_departure_is_opened_again) {
  auto const order =
      folded(after_a_sale_of_two({refund_of(0), refund_of(1), opening(route_through("UVWXYZ"))}));
  EXPECT_EQ(order.routes[0], ticket_route{.sold = sold_leg()});
}

TEST(stored_routes, of_release_0_1_0_are_those_of_the_first_description) {
  auto events = std::vector<event>{opening({}), test::reservation(1, test::kAlice, 1)};
  EXPECT_TRUE(folded(events).routes[0].sold.numbers.empty());
  events.emplace_back(departure_described{kSoldOn, route_through("ABCDEF")});
  events.emplace_back(departure_described{kSoldOn, route_through("UVWXYZ")});
  EXPECT_EQ(folded(events).routes[0].sold, sold_leg());

  auto waits = order_waitlisted{};
  waits.order = order_number(1);
  auto& wish = waits.wishes.emplace_back();
  wish.departure = kSoldOn;
  wish.from = stop_index{2};
  wish.to = stop_index{5};
  events[1] = waits;
  EXPECT_EQ(folded(events).waits_for.value().wishes[0].leg, sold_leg());
}

TEST(stored_routes, are_added_to_a_store_of_release_0_1_0) {
  auto const folder = test::temporary_folder{};
  auto earlier = order_migrations();
  earlier.resize(2);
  open_database(folder.path() / "store.db", durability::in_order, earlier)
      .execute(
          "INSERT INTO orders (order_no, id, account, status, currency, total, created_at,"
          " expires_at, every_ticket)"
          " VALUES (1, x'F0000000000000010000000000000001', 11, 1, 'CNY', 1, 0, 0, 1);"
          "INSERT INTO tickets"
          " VALUES (1, 0, 1, 1, 0, 0, 42, 20779, 0, 2, 5, 0, 1, '', '', 0, 0, 0, 0, 0)");
  auto store = order_store{folder.path()};
  test::apply(store, 1, {departure_described{kSoldOn, route_through("ABCDEF")}});
  EXPECT_EQ(store.find(order_number(1)).value().routes[0], ticket_route{.sold = sold_leg()});
}

TEST(stored_routes, have_the_rights_and_one_notice_of_a_change) {
  auto const missed = order_affected{.order = order_number(1),
                                     .change = order_change::connection_missed,
                                     .tickets = {1},
                                     .fee_free = {1},
                                     .delay = seconds{900},
                                     .alternative = sold_leg()};
  auto const silent =
      order_affected{.order = order_number(1), .tickets = {1}, .fee_free = {}, .notifies = false};
  auto const events = after_a_sale_of_two({missed, silent});
  auto const order = folded(events);
  EXPECT_FALSE(order.routes[0].fee_free || order.routes[0].alternative);
  EXPECT_TRUE(order.routes[1].fee_free);
  EXPECT_EQ(order.routes[1].alternative, sold_leg());

  auto const folder = test::temporary_folder{};
  auto store = order_store{folder.path()};
  test::apply(store, 1, events);
  test::apply(store, 1, events);
  auto const notices = store.notices_of(test::kAlice, 100, 10);
  ASSERT_EQ(notices.size(), 1U);
  EXPECT_EQ(notices[0].kind, notice_kind::connection_missed);
  EXPECT_EQ(notices[0].delay, seconds{900});
}

}  // namespace
}  // namespace chepiao::route_fold_tests
