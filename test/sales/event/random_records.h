#pragma once

#include <algorithm>
#include <limits>
#include <string>
#include <vector>

#include "sales/event/record.h"
#include "test/sales/event/product_events.h"
#include "test/support/seeded_rng.h"

namespace chepiao::test {

class random_events {
 public:
  explicit random_events(std::uint64_t seed) : chance_{seed} {}

  std::vector<record> batch() {
    auto out = std::vector<record>(chance_.below(6));
    for (auto& one : out) {
      one = {.at = moment(), .identity = {}, .result = {}, .events = {}};
      if (chance_.below(3) != 0) {
        one.identity = command_identity{{any<digest128>()}, any<digest128>()};
        one.result = recorded_result{order(), static_cast<order_status>(chance_.below(8)), mask()};
      }
      one.events.resize(chance_.below(5));
      for (auto& happened : one.events) {
        happened = any_event();
      }
    }
    return out;
  }

 private:
  template <typename Bytes>
  Bytes any() {
    auto out = Bytes{};
    chance_.fill(out);
    return out;
  }
  // Small numbers and extremes are more likely than chance would have them.
  std::uint64_t number() {
    switch (chance_.below(4)) {
      case 0:
        return chance_.below(3);
      case 1:
        return std::numeric_limits<std::uint64_t>::max() - chance_.below(3);
      default:
        return chance_.next_u64() >> chance_.below(64);
    }
  }
  instant moment() { return instant{milliseconds{static_cast<std::int64_t>(number())}}; }
  minor_units amount() { return minor_units{static_cast<std::int64_t>(number())}; }
  order_id order() { return {number(), number()}; }
  departure_id departure() {
    return {service_id{static_cast<std::uint32_t>(number())},
            service_day{static_cast<std::int32_t>(number())}};
  }
  std::string text() {
    auto out = std::string(chance_.below(20), '\0');
    for (auto& c : out) {
      c = static_cast<char>(chance_.below(256));
    }
    return out;
  }
  held_ticket ticket() {
    return {.passenger = passenger_id{number()},
            .document = document_hash{number()},
            .type = static_cast<passenger_type>(chance_.below(4)),
            .leg = static_cast<std::uint8_t>(number()),
            .departure = departure(),
            .place_class = place_class_id{static_cast<std::uint8_t>(number())},
            .from = stop_index{static_cast<std::uint16_t>(number())},
            .to = stop_index{static_cast<std::uint16_t>(number())},
            .seat = seat_index{static_cast<std::uint16_t>(number())},
            .price = amount(),
            .coach = text(),
            .label = text(),
            .place = static_cast<ticket_place>(chance_.below(4)),
            .boards_after = static_cast<std::uint8_t>(number()),
            .public_price = amount(),
            .rules = rule_set_id{static_cast<std::uint16_t>(number())},
            .marks = static_cast<std::uint8_t>(number())};
  }
  std::vector<std::uint8_t> indices() {
    return std::vector<std::uint8_t>(chance_.below(9), static_cast<std::uint8_t>(number()));
  }
  refund_cause cause() { return static_cast<refund_cause>(chance_.below(3)); }
  ticket_mask mask() {
    auto out = ticket_mask{};
    for (auto& word : std::span{out.words}.first(1 + chance_.below(ticket_mask::kWords))) {
      word = number();
    }
    return out;
  }
  ticket_set of_orders() { return some(order_tickets{order(), mask()}); }
  exchange old_tickets() {
    return {order(), indices(), amount(), amount(), of_orders(), of_orders()};
  }
  bool flag() { return chance_.below(2) == 1; }
  std::int32_t small() { return static_cast<std::int32_t>(number()); }
  stop_index stop() { return stop_index{static_cast<std::uint16_t>(number())}; }
  seat_index seat() { return seat_index{static_cast<std::uint16_t>(number())}; }
  seconds span() { return seconds{static_cast<std::int64_t>(number())}; }
  template <typename Item>
  std::vector<Item> some(Item const& item) {
    return std::vector<Item>(chance_.below(3), item);
  }
  station_facts station() {
    return {station_id{static_cast<std::uint32_t>(number())}, text(), text(), text()};
  }
  dated_itinerary route() {
    return {moment(),
            {some(text()), text(),
             some(itinerary_stop{station(), small(), small(), small(), small(), flag(), flag()})}};
  }
  std::optional<leg_facts> leg() {
    auto const end = [&] { return leg_end{station(), moment(), span()}; };
    return flag() ? std::optional{leg_facts{departure(), some(text()), text(), end(), end()}}
                  : std::nullopt;
  }
  departure_status status() {
    auto out = departure_status{some(small()), some(text()), flag()};
    if (flag()) out.by_staff = staff_announcement{some(small()), some(small()), some(text())};
    out.reopened = some(stop());
    return out;
  }
  std::vector<seat_block> blocks() {
    return some(seat_block{place_class_id{2}, seat(), stop(), stop(), text(), text()});
  }
  departure_revised revised() {
    return {
        departure(),
        departure(),
        route(),
        number(),
        some(departure_opened::class_stock{place_class_id{3}, 40, 2}),
        moment(),
        text(),
        stop(),
        stop(),
        status(),
        blocks(),
        some(departure_revised::ticket_update{order(), static_cast<std::uint8_t>(number()),
                                              static_cast<ticket_place>(chance_.below(4)), stop(),
                                              stop(), static_cast<std::uint8_t>(number()), seat(),
                                              text(), text(), text(), text()}),
        some(departure_revised::wish_update{order(), static_cast<std::uint16_t>(number()), wish()}),
        some(departure())};
  }
  waiting_wish wish() {
    return {.departure = departure(),
            .place_class = place_class_id{static_cast<std::uint8_t>(number())},
            .from = stop_index{static_cast<std::uint16_t>(number())},
            .to = stop_index{static_cast<std::uint16_t>(number())},
            .standing = chance_.below(2) == 1,
            .closes_at = moment(),
            .prices = std::vector<minor_units>(chance_.below(4), amount()),
            .boards_after = static_cast<std::uint8_t>(number()),
            .rules = rule_set_id{static_cast<std::uint16_t>(number())},
            .public_price = amount(),
            .berths = std::vector<berth_fare>(
                chance_.below(3), {static_cast<berth_level>(chance_.below(3)), amount(),
                                   std::vector<minor_units>(chance_.below(3), amount())}),
            .leg = leg()};
  }
  std::optional<added_trains> added() {
    if (chance_.below(2) == 0) {
      return std::nullopt;
    }
    return added_trains{static_cast<std::uint32_t>(number()),
                        seconds{static_cast<std::int64_t>(number())}, moment()};
  }
  waiting_passenger who() {
    return {passenger_id{number()}, document_hash{number()},
            static_cast<passenger_type>(chance_.below(4))};
  }
  order_waitlisted waitlisted() {
    auto out = order_waitlisted{order(),
                                account_id{number()},
                                {{'E', 'U', 'R'}},
                                moment(),
                                moment(),
                                amount(),
                                {},
                                {},
                                added(),
                                admitted()};
    out.passengers.resize(chance_.below(4));
    std::generate(out.passengers.begin(), out.passengers.end(), [&] { return who(); });
    out.wishes.resize(chance_.below(4));
    std::generate(out.wishes.begin(), out.wishes.end(), [&] { return wish(); });
    return out;
  }
  order_granted granted() {
    auto out = order_granted{order(), {}, amount()};
    out.tickets.resize(chance_.below(4));
    std::generate(out.tickets.begin(), out.tickets.end(), [&] { return ticket(); });
    return out;
  }
  departure_restocked restocked() {
    auto out = departure_restocked{departure(), text(), number(), {}, {}, {departure()}, blocks()};
    out.keeps_tickets = flag();
    out.absent = {order()};
    out.at = stop_index{static_cast<std::uint16_t>(number())};
    out.classes.resize(chance_.below(4), {place_class_id{3}, static_cast<std::uint16_t>(number()),
                                          static_cast<std::uint16_t>(number())});
    out.places.resize(chance_.below(4));
    std::generate(out.places.begin(), out.places.end(), [&] {
      return departure_restocked::new_place{order(),
                                            static_cast<std::uint8_t>(number()),
                                            static_cast<ticket_place>(chance_.below(4)),
                                            seat_index{static_cast<std::uint16_t>(number())},
                                            text(),
                                            text(),
                                            text(),
                                            text()};
    });
    return out;
  }
  payment_id payment() { return {number(), number()}; }
  std::optional<hall_admission> admitted() {
    return chance_.below(2) == 0
               ? std::nullopt
               : std::optional{hall_admission{number(), static_cast<std::uint32_t>(number())}};
  }
  promo_code_defined promo_code() {
    auto terms = promo_terms{.percent_off = static_cast<std::uint8_t>(number()),
                             .amount_off = amount(),
                             .money = {{'E', 'U', 'R'}},
                             .minimum_total = amount(),
                             .max_uses = static_cast<std::uint32_t>(number()),
                             .max_uses_per_account = static_cast<std::uint32_t>(number())};
    for (auto* const bound : {&terms.valid_from, &terms.valid_until}) {
      *bound = flag() ? std::optional{moment()} : std::nullopt;
    }
    for (auto* const bound : {&terms.first_travel_day, &terms.last_travel_day}) {
      if (flag()) {
        *bound = service_day{static_cast<std::int32_t>(number())};
      }
    }
    return {text(), terms, flag()};
  }
  reversal any_reversal() {
    return {static_cast<reversal_kind>(chance_.below(3)),
            static_cast<reversal_state>(chance_.below(4)),
            text(),
            amount(),
            text(),
            moment(),
            static_cast<std::uint16_t>(number())};
  }
  archived_payment archived() {
    auto row = payment_row{.order = order(),
                           .account = account_id{number()},
                           .method = static_cast<payment_method>(chance_.below(6)),
                           .money = {{'E', 'U', 'R'}},
                           .amount = amount(),
                           .begun_at = moment(),
                           .last_at = moment(),
                           .state = static_cast<payment_state>(chance_.below(3)),
                           .pays_for = flag() ? std::optional{order()} : std::nullopt,
                           .reference = text(),
                           .payouts = {},
                           .covered = amount()};
    row.payouts.resize(chance_.below(3), {amount(), moment(), flag(), flag()});
    row.reversals.resize(chance_.below(3), any_reversal());
    return {payment(), row, moment()};
  }
  event any_event() {
    switch (chance_.below(std::variant_size_v<event>)) {
      case 0: {
        auto out = departure_opened{
            departure(), static_cast<std::uint16_t>(number()), number(), {}, moment()};
        if (flag()) {
          out.route = route();
        }
        out.classes.resize(chance_.below(4),
                           {place_class_id{3}, static_cast<std::uint16_t>(number()),
                            static_cast<std::uint16_t>(number())});
        return out;
      }
      case 1: {
        auto out = order_reserved{.order = order(),
                                  .account = account_id{number()},
                                  .money = {{'E', 'U', 'R'}},
                                  .expires_at = moment(),
                                  .tickets = {},
                                  .replaces = {},
                                  .channel = static_cast<sales_channel>(chance_.below(3)),
                                  .admitted = admitted()};
        if (chance_.below(2) == 1) {
          out.replaces = old_tickets();
        }
        if (flag()) {
          out.promo = promo_use{text(), amount()};
        }
        out.tickets.resize(chance_.below(6));
        std::generate(out.tickets.begin(), out.tickets.end(), [&] { return ticket(); });
        return out;
      }
      case 2:
        return order_cancelled{order(), service_day{static_cast<std::int32_t>(number())},
                               static_cast<std::uint8_t>(number()), cause()};
      case 3:
        return order_expired{order(), service_day{static_cast<std::int32_t>(number())},
                             static_cast<std::uint8_t>(number())};
      case 4:
        return payment_captured{order(), static_cast<payment_method>(chance_.below(6)), amount()};
      case 5:
        return order_ticketed{order()};
      case 6:
        return tickets_refunded{order(),
                                indices(),
                                amount(),
                                amount(),
                                cause(),
                                account_id{number()},
                                static_cast<waiver_reason>(chance_.below(15))};
      case 7:
        return departure_closed{departure()};
      case 8:
        return orders_settled{{order(), order()}};
      case 9:
        return tickets_changed{order(), amount(), amount(), cause(), order(), of_orders()};
      case 10:
        return waitlisted();
      case 11:
        return granted();
      case 12:
        return waitlist_served{departure()};
      case 13:
        return departure_cancelled{
            departure(), {departure(), departure()}, flag(), flag(), {order()}};
      case 14:
        return departure_shortened{departure(),
                                   stop_index{static_cast<std::uint16_t>(number())},
                                   stop_index{static_cast<std::uint16_t>(number())},
                                   {departure()},
                                   flag()};
      case 15:
        return disruption_served{departure()};
      case 16: {
        auto out = order_widened{order(), static_cast<std::uint32_t>(number()), {}};
        out.wishes.resize(chance_.below(4));
        std::generate(out.wishes.begin(), out.wishes.end(), [&] { return wish(); });
        return out;
      }
      case 17:
        return restocked();
      case 18:
        return ticket_checked_in{departure(), order(), static_cast<std::uint8_t>(number()),
                                 moment(), account_id{number()}};
      case 19:
        return payment_begun{payment(),
                             order(),
                             account_id{number()},
                             static_cast<payment_method>(chance_.below(6)),
                             {{'E', 'U', 'R'}},
                             amount(),
                             account_id{number()}};
      case 20: {
        auto out = payment_received{payment(), {}, text()};
        if (chance_.below(2) == 1) {
          out.pays_for = order();
        }
        return out;
      }
      case 21:
        return payment_ended{payment()};
      case 22:
        return payout_settled{payment(),
                              static_cast<std::uint16_t>(number()),
                              amount(),
                              text(),
                              account_id{number()},
                              amount(),
                              chance_.below(2) == 1};
      case 29:
        return reversal_recorded{payment(), any_reversal(), chance_.below(2) == 1};
      case 23:
        return payments_forgotten{std::vector<payment_id>(chance_.below(4), payment())};
      case 24:
        return balance_changed{
            account_id{number()}, {{'E', 'U', 'R'}}, amount(), account_id{number()}};
      case 25:
        return hall_opened{number(), service_day{static_cast<std::int32_t>(number())},
                           service_day{static_cast<std::int32_t>(number())},
                           std::vector<service_id>(chance_.below(4), service_id{7}), moment()};
      case 27:
        return day_closed{service_day{static_cast<std::int32_t>(number())},
                          std::vector<day_closed::line>(
                              chance_.below(4),
                              {{{'E', 'U', 'R'}}, static_cast<std::uint8_t>(number()), amount()})};
      case 26:
        return hall_closed{number()};
      case 30:
        return catalog_activated{catalog_version{static_cast<std::uint32_t>(number())},
                                 any<digest256>(), static_cast<conflict_policy>(chance_.below(3))};
      case 31:
        return catalog_followed{catalog_version{static_cast<std::uint32_t>(number())}};
      case 32:
        return departure_described{departure(), route()};
      case 33:
        return revised();
      case 34:
        return departure_status_set{departure(), status()};
      case 35:
        return seats_blocked{departure(), blocks(), {{text(), {station_id{7}}, {text()}}}};
      case 36:
        return order_affected{order(),   static_cast<order_change>(chance_.below(4)),
                              indices(), indices(),
                              flag(),    span(),
                              leg(),     flag(),
                              flag(),    moment()};
      case 37:
        return promo_code();
      case 38:
        return payments_archived{number(), std::vector(chance_.below(3), archived())};
      case 39:
        return payment_restored{archived()};
      case 40:
        return student_trips_forgotten{service_day{static_cast<std::int32_t>(number())}};
      case 41:
      case 42:
      case 43:
      case 44:
      case 45:
      case 46: {
        auto const all =
            (chance_.below(3) == 0 ? refund_events() : product_events()).front().events;
        return all[chance_.below(all.size())];
      }
      case 47:
        return chance_.below(3) == 0 ? discount_events().front().events[chance_.below(2)]
                                     : price_list_events().front().events[chance_.below(3)];
      case 48:
        return check_in_undone{departure(), order(), static_cast<std::uint8_t>(number()),
                               account_id{number()}};
      case 49:
        return counter_events().front().events[chance_.below(3)];
      case 50:
        return tender_correction_events().front().events.front();
      case 51:
        return compensation_events().front().events.front();
      case 52:
        return accounting_events().front().events.at(chance_.below(5));
      default:
        return keys_forgotten{moment()};
    }
  }

  seeded_rng chance_;
};

}  // namespace chepiao::test
