#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "test/sales/engine/offer_world.h"

namespace chepiao::test {

// Tomorrow in world_with_offers(): the first train leaves A at 08:00, stops at B from 08:30 to
// 08:32, and reaches C at 09:02.
class travel_day_test : public booking_test {
 protected:
  static constexpr auto kFirst = departure_id{service_id{0}, kToday + 1};
  static constexpr auto kSmall = departure_id{service_id{1}, kToday + 1};  // 09:00, four seats
  static constexpr auto kHome = departure_id{service_id{2}, kToday + 1};
  static constexpr auto kNoon = departure_id{service_id{3}, kToday + 1};

  using booking_test::booking_test;

  void wait_until(int hour, int minute) {
    auto const eight = world.schedule.departs_at(world.schedule.services[0], kFirst.day, {});
    wait(eight + std::chrono::minutes{(hour - 8) * 60 + minute} - sales.clock.now());
  }
  stop_ref stop(std::uint16_t n) const {
    return {world.schedule.services[0].calls[n].at, stop_index{n}};
  }
  void operate(command_body operation) {
    ASSERT_EQ(ask(std::move(operation)), "ok");
    sales.run_timers();
  }
  void delay(int minutes, std::uint16_t from = 0) {
    operate(delay_departure{kFirst, {{stop(from), std::chrono::minutes{minutes}}}});
  }
  order_view sell(std::uint64_t n, std::vector<leg_request> legs, std::size_t people = 1) {
    return buy(hold_of(n, std::move(legs), people, kBuyer));
  }
  void board(ticket_id ticket) { ASSERT_EQ(ask(check_in{ticket.order, ticket.index}), "ok"); }

  booking_view booking(std::uint64_t n) const {
    return sales.machine.find_booking(id(n), sales.clock.now()).value();
  }
  party_journey journey(std::uint64_t n, std::size_t which = 0) const {
    return booking(n).journeys.at(which);
  }
  journey_progress progress(std::uint64_t n) const {
    return journey(n).position_at(sales.clock.now()).progress;
  }
  // "G1 A-B", with a "!" if the leg cannot be travelled.
  std::vector<std::string> legs_of(std::uint64_t n) const {
    auto out = std::vector<std::string>{};
    for (auto const& each : journey(n).legs) {
      auto const& now = each.route.current();
      out.push_back(now.numbers.front() + " " + now.from.station.code + "-" + now.to.station.code +
                    (each.state == leg_state::valid ? "" : "!"));
    }
    return out;
  }
  std::int64_t returned(std::uint64_t n) const {
    auto sum = minor_units{};
    for (auto const& each : booking(n).orders) sum += each.returned;
    return count(sum);
  }
  static refund_tickets refund_of(std::uint64_t n, std::vector<ticket_id> tickets) {
    return {
        .order = id(n), .account = kBuyer, .tickets = {}, .booking_tickets = std::move(tickets)};
  }
  // A new route for the journey's last leg.
  change_tickets reroute(std::uint64_t n, std::uint64_t to, leg_request const& on) const {
    auto out = change(n, to, on);
    out.booking_tickets = journey(n).legs.back().tickets;
    return out;
  }
};

}  // namespace chepiao::test
