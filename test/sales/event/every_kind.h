#pragma once

#include <vector>

#include "sales/event/record.h"
#include "test/support/ticket_bits.h"

namespace chepiao::test {

// A batch in which every event kind of journal format 1 occurs, each field with a value of its own.
inline std::vector<record> every_kind_of_event() {
  auto const order = order_id{0x0123456789ABCDEFULL, 0xFEDCBA9876543210ULL};
  auto const departure = departure_id{service_id{1042}, service_day{20'779}};
  auto const at = [](std::int64_t ms) { return instant{milliseconds{ms}}; };
  auto identity = command_identity{};
  for (auto i = std::size_t{0}; i < 16; ++i) {
    identity.id.value[i] = static_cast<std::byte>(i + 1);
    identity.digest[i] = static_cast<std::byte>(255 - i);
  }
  auto const ticket = [&](std::uint8_t n, passenger_type type, char const* label) {
    return held_ticket{.passenger = passenger_id{0xA0A0A0A0A0A0A0A0ULL + n},
                       .document = document_hash{0xB0B0B0B0B0B0B0B0ULL + n},
                       .type = type,
                       .leg = n,
                       .departure = departure,
                       .place_class = place_class_id{2},
                       .from = stop_index{3},
                       .to = stop_index{66},
                       .seat = seat_index{static_cast<std::uint16_t>(1199 + n)},
                       .price = minor_units{55'350 + n},
                       .coach = "05",
                       .label = label};
  };
  return {
      record{.at = at(1'795'312'800'123),
             .identity = identity,
             .result = recorded_result{order, order_status::reserved},
             .events = {departure_opened{
                            .departure = departure,
                            .stops = 67,
                            .layout = 0xDEADBEEFCAFEF00DULL,
                            .classes = {{place_class_id{0}, 24}, {place_class_id{2}, 1200}}},
                        order_reserved{.order = order,
                                       .account = account_id{77},
                                       .money = {{'C', 'N', 'Y'}},
                                       .expires_at = at(1'795'313'400'123),
                                       .tickets = {ticket(0, passenger_type::adult, "12F"),
                                                   ticket(1, passenger_type::child, "12上铺"),
                                                   ticket(2, passenger_type::student, ""),
                                                   ticket(3, passenger_type::disabled, "1")}}}},
      record{.at = at(1'795'312'801'000),
             .identity = identity,
             .result = recorded_result{order, order_status::ticketed},
             .events = {payment_captured{order, payment_method::sandbox, minor_units{221'406}},
                        order_ticketed{order}}},
      record{.at = at(1'795'312'802'000),
             .identity = identity,
             .result = recorded_result{order, order_status::ticketed, ticket_bits(0b1010)},
             .events = {tickets_refunded{order, {1, 3}, minor_units{110'000}, minor_units{704}}}},
      record{.at = at(1'795'312'803'000),
             .identity = identity,
             .result = recorded_result{order, order_status::cancelled},
             .events = {order_cancelled{order}}},
      record{.at = at(1'795'312'804'000),
             .identity = {},
             .result = {},
             .events = {order_expired{order}, keys_forgotten{at(1'795'226'404'000)}}},
  };
}

// Kinds and fields that came after the format was introduced.
inline std::vector<record> later_kinds_of_event() {
  auto const at = [](std::int64_t ms) { return instant{milliseconds{ms}}; };
  auto const departure = departure_id{service_id{70'000}, service_day{20'779}};
  return {
      record{.at = at(1'795'312'800'123),
             .identity = {},
             .result = {},
             .events = {departure_opened{.departure = departure,
                                         .stops = 2,
                                         .layout = 1,
                                         .classes = {{place_class_id{0}, 24}},
                                         .closes_at = at(1'795'486'500'000)}}},
      record{.at = at(1'795'486'500'001),
             .identity = {},
             .result = {},
             .events = {departure_closed{departure}}},
      record{.at = at(1'795'486'560'001),
             .identity = {},
             .result = {},
             .events = {orders_settled{{{1, 2}, {0xFFFF'FFFF'FFFF'FFFFULL, 3}}}}},
  };
}

// What changes of tickets, the waitlist and standing places brought.
inline std::vector<record> selling_rules_events() {
  auto const at = [](std::int64_t ms) { return instant{milliseconds{ms}}; };
  auto const departure = departure_id{service_id{1042}, service_day{20'779}};
  auto const ticket = held_ticket{.passenger = passenger_id{1},
                                  .document = document_hash{2},
                                  .type = passenger_type::student,
                                  .leg = 1,
                                  .departure = departure,
                                  .place_class = place_class_id{2},
                                  .from = stop_index{3},
                                  .to = stop_index{66},
                                  .seat = {},
                                  .price = minor_units{55'350},
                                  .coach = "05",
                                  .label = "",
                                  .place = ticket_place::standing,
                                  .boards_after = 2,
                                  .public_price = minor_units{73'800},
                                  .rules = rule_set_id{300},
                                  .marks = 5};
  return {
      record{.at = at(1),
             .identity = {},
             .result = {},
             .events = {departure_opened{.departure = departure,
                                         .stops = 67,
                                         .layout = 1,
                                         .classes = {{place_class_id{2}, 1200, 240}},
                                         .closes_at = at(9)},
                        order_reserved{.order = {5, 6},
                                       .account = account_id{77},
                                       .money = {{'C', 'N', 'Y'}},
                                       .expires_at = at(3),
                                       .tickets = {ticket},
                                       .replaces = exchange{.order = {7, 8},
                                                            .tickets = {0, 3},
                                                            .fee = minor_units{7'450},
                                                            .difference_fee = minor_units{1'100}},
                                       .channel = sales_channel::agency},
                        tickets_changed{{5, 6},
                                        minor_units{55'300},
                                        minor_units{4'400},
                                        refund_cause::disruption,
                                        {7, 8}},
                        order_cancelled{
                            .order = {5, 6}, .counted_on = service_day{20'779}, .fifths = 1},
                        tickets_refunded{.order = {5, 6},
                                         .tickets = {0},
                                         .amount = minor_units{1},
                                         .fee = minor_units{2},
                                         .cause = refund_cause::waived,
                                         .staff = account_id{3}}}},
      record{
          .at = at(2),
          .identity = {},
          .result = recorded_result{{5, 6}, order_status::changed, ticket_bits(1)},
          .events = {order_waitlisted{
                         .order = {9, 10},
                         .account = account_id{77},
                         .money = {{'C', 'N', 'Y'}},
                         .pay_by = at(1'800'000),
                         .ends_at = at(9'000'000),
                         .deposit = minor_units{110'700},
                         .passengers = {{passenger_id{1}, document_hash{2}, passenger_type::child}},
                         .wishes = {{.departure = departure,
                                     .place_class = place_class_id{2},
                                     .from = stop_index{3},
                                     .to = stop_index{66},
                                     .standing = true,
                                     .closes_at = at(9'000'000),
                                     .prices = {minor_units{55'350}, minor_units{}},
                                     .boards_after = 1,
                                     .rules = rule_set_id{2}}}},
                     order_waitlisted{.order = {11, 12},
                                      .account = account_id{77},
                                      .money = {{'C', 'N', 'Y'}},
                                      .pay_by = at(1'800'000),
                                      .ends_at = at(9'000'000),
                                      .deposit = minor_units{20'000},
                                      .passengers = {},
                                      .wishes = {{.departure = departure,
                                                  .closes_at = at(9'000'000),
                                                  .prices = {minor_units{20'000}},
                                                  .public_price = minor_units{20'500},
                                                  .berths = {{.level = berth_level::upper,
                                                              .public_price = minor_units{19'500},
                                                              .prices = {minor_units{19'000}}}}}},
                                      .added = added_trains{.known = 10'139,
                                                            .before = seconds{3600},
                                                            .moment = at(8'000'000)}},
                     order_widened{.order = {11, 12},
                                   .known = 10'140,
                                   .wishes = {{.departure = departure,
                                               .closes_at = at(9'000'000),
                                               .prices = {minor_units{20'000}}}}},
                     order_granted{
                         .order = {9, 10}, .tickets = {ticket}, .returned = minor_units{55'350}},
                     waitlist_served{departure}}},
      record{.at = at(3),
             .identity = {},
             .result = {},
             .events = {departure_cancelled{departure, {{service_id{7}, service_day{20'780}}}},
                        departure_shortened{departure, stop_index{2}, stop_index{9}, {}},
                        order_cancelled{.order = {5, 6}, .cause = refund_cause::disruption},
                        disruption_served{departure}}},
      record{.at = at(4),
             .identity = {},
             .result = {},
             .events = {departure_restocked{.departure = departure,
                                            .formation = "CR400AF",
                                            .layout = 77,
                                            .classes = {{place_class_id{2}, 576, 115}},
                                            .places = {{.order = {5, 6},
                                                        .ticket = 1,
                                                        .place = ticket_place::seat,
                                                        .seat = seat_index{9},
                                                        .coach = "03",
                                                        .label = "02F"},
                                                       {.order = {5, 6},
                                                        .ticket = 2,
                                                        .place = ticket_place::none,
                                                        .seat = {},
                                                        .coach = {},
                                                        .label = {}}},
                                            .replacements = {{service_id{7}, service_day{20'780}}}},
                        tickets_refunded{.order = {5, 6},
                                         .tickets = {2},
                                         .amount = minor_units{1},
                                         .cause = refund_cause::waived,
                                         .staff = account_id{3},
                                         .reason = waiver_reason::strike}}},
      record{.at = at(5),
             .identity = {},
             .result = {},
             .events = {ticket_checked_in{.departure = departure,
                                          .order = {5, 6},
                                          .ticket = 1,
                                          .seen_at = at(4),
                                          .staff = account_id{9}}}},
  };
}

// What payment providers and waiting rooms brought.
inline std::vector<record> money_and_halls() {
  auto const at = [](std::int64_t ms) { return instant{milliseconds{ms}}; };
  auto const payment = payment_id{0x1122'3344'5566'7788ULL, 9};
  return {
      record{.at = at(1),
             .identity = {},
             .result = {},
             .events = {payment_begun{.payment = payment,
                                      .order = {5, 6},
                                      .account = account_id{77},
                                      .method = payment_method::wechat_pay,
                                      .money = {{'C', 'N', 'Y'}},
                                      .amount = minor_units{55'350},
                                      .staff = account_id{9}},
                        payment_received{
                            .payment = payment, .pays_for = order_id{5, 6}, .reference = "4200001"},
                        payment_captured{{5, 6}, payment_method::wechat_pay, minor_units{55'350}},
                        payment_ended{payment},
                        payout_settled{.payment = payment,
                                       .number = 2,
                                       .amount = minor_units{300},
                                       .reference = "5030000",
                                       .staff = account_id{9}},
                        payments_forgotten{{payment, {1, 2}}},
                        balance_changed{.account = account_id{77},
                                        .money = {{'C', 'N', 'Y'}},
                                        .amount = minor_units{-100},
                                        .staff = account_id{9}},
                        day_closed{.day = service_day{20'779},
                                   .balances = {{{{'C', 'N', 'Y'}}, 5, minor_units{-55'350}},
                                                {{{'C', 'N', 'Y'}}, 2, minor_units{55'350}}}}}},
      record{.at = at(2),
             .identity = {},
             .result = {},
             .events = {hall_opened{.sale = 3,
                                    .first_day = service_day{20'779},
                                    .last_day = service_day{20'780},
                                    .services = {service_id{7}, service_id{1042}},
                                    .ends_at = at(9)},
                        hall_closed{3},
                        order_reserved{.order = {5, 6},
                                       .account = account_id{77},
                                       .money = {{'C', 'N', 'Y'}},
                                       .expires_at = at(3),
                                       .tickets = {},
                                       .admitted = hall_admission{.sale = 3, .number = 600}}}},
  };
}

// A failed refund, and a payout that is settled in both of the later ways.
inline std::vector<record> reversal_events() {
  auto const payment = payment_id{7, 9};
  return {record{.at = instant{milliseconds{2}},
                 .identity = {},
                 .result = {},
                 .events = {reversal_recorded{.payment = payment,
                                              .what = {.kind = reversal_kind::failed_refund,
                                                       .state = reversal_state::cancelled,
                                                       .reference = "re_1",
                                                       .amount = minor_units{300},
                                                       .reason = "declined",
                                                       .as_of = instant{milliseconds{1}},
                                                       .payout = 2},
                                              .reopens = true},
                            payout_settled{.payment = payment,
                                           .number = 2,
                                           .amount = minor_units{300},
                                           .reference = "receipt",
                                           .staff = account_id{9},
                                           .covered = minor_units{100},
                                           .outside_provider = true}}}};
}

// Routes, a catalog version, and operations on the day.
inline std::vector<record> catalog_events() {
  auto const id = departure_id{service_id{7}, service_day{20'779}};
  auto const east = station_facts{station_id{1}, "AAA", "东湖", "Donghu"};
  auto const west = station_facts{station_id{2}, "CCC", "西港", "Xigang"};
  auto const route = dated_itinerary{instant{milliseconds{1'795'276'800'000}},
                                     {{"D48", "D49"},
                                      "D",
                                      {{east, 28'800, 28'800, 28'800, 28'800, true, false},
                                       {west, 36'000, 36'120, -18'000, -14'400, false, true}}}};
  auto const leg = leg_of(id, route.run, route.day_start, stop_index{0}, stop_index{1});
  auto const status = departure_status{{0, 900}, {"", "3A"}, true};
  auto const block =
      seat_block{place_class_id{1}, seat_index{4}, stop_index{0}, stop_index{1}, "05", "12F"};
  auto const revised = departure_revised{
      .departure = id,
      .successor = {service_id{8}, id.day},
      .route = route,
      .layout = 99,
      .classes = {{place_class_id{1}, 40, 4}},
      .closes_at = route.day_start,
      .formation = "CRH2A",
      .runs_from = stop_index{0},
      .runs_to = stop_index{1},
      .status = status,
      .blocks = {block},
      .tickets = {{{5, 6},
                   1,
                   ticket_place::standing,
                   stop_index{0},
                   stop_index{1},
                   1,
                   seat_index{3},
                   "04",
                   "01A"}},
      .wishes = {{{7, 8}, 300, {.departure = id, .prices = {minor_units{100}}, .leg = leg}}},
      .replacements = {id}};
  return {record{
      .at = instant{milliseconds{2}},
      .identity = {},
      .result = {},
      .events = {departure_opened{.departure = id, .stops = 2, .classes = {}, .route = route},
                 departure_described{id, route},
                 catalog_activated{catalog_version{3}, {std::byte{0xAB}}, conflict_policy::move},
                 revised, departure_cancelled{id, {}, true},
                 departure_restocked{id, "CRH2A", 99, {}, {}, {}, {block}},
                 order_affected{
                     {5, 6}, order_change::connection_missed, {1, 2}, {2}, true, seconds{900}, leg},
                 catalog_followed{catalog_version{3}}, departure_status_set{id, status},
                 seats_blocked{id, {block}}}}};
}

inline std::vector<record> promo_events() {
  auto const euro = currency{{'E', 'U', 'R'}};
  auto const limited = promo_terms{.amount_off = minor_units{500},
                                   .money = euro,
                                   .valid_from = instant{milliseconds{1'000}},
                                   .valid_until = instant{milliseconds{2'000}},
                                   .first_travel_day = service_day{20'779},
                                   .last_travel_day = service_day{20'780},
                                   .minimum_total = minor_units{2'000},
                                   .max_uses = 100,
                                   .max_uses_per_account = 2};
  return {record{.at = instant{milliseconds{3}},
                 .identity = {},
                 .result = {},
                 .events = {promo_code_defined{"SPRING-26", limited, true},
                            promo_code_defined{"TEN", {.percent_off = 10, .money = euro}, false},
                            order_reserved{.order = {5, 6},
                                           .account = account_id{7},
                                           .money = euro,
                                           .expires_at = instant{milliseconds{4}},
                                           .tickets = {},
                                           .promo = promo_use{"SPRING-26", minor_units{500}}}}}};
}

// A change of tickets of two orders, which also rebooks a lost one.
inline std::vector<record> booking_events() {
  auto const others = ticket_set{{{3, 4}, ticket_bits(0x8000'0000'0000'0001)}};
  auto const change =
      exchange{.order = {1, 2}, .tickets = {0}, .others = others, .rebooks = {{{1, 2}, ticket_bits(0b10)}}};
  return {record{.at = instant{milliseconds{3}},
                 .identity = {},
                 .result = {},
                 .events = {order_reserved{.order = {5, 6},
                                           .account = account_id{7},
                                           .money = {},
                                           .expires_at = instant{milliseconds{4}},
                                           .tickets = {},
                                           .replaces = change},
                            tickets_changed{{5, 6}, minor_units{300}, {}, {}, {1, 2}, others}}}};
}

inline std::vector<record> archive_events() {
  auto const at = [](int ms) { return instant{milliseconds{ms}}; };
  auto const row = payment_row{
      .order = {3, 4},
      .account = account_id{7},
      .method = payment_method::stripe,
      .money = {{'E', 'U', 'R'}},
      .amount = minor_units{900},
      .begun_at = at(1),
      .last_at = at(4),
      .state = payment_state::received,
      .pays_for = order_id{5, 6},
      .reference = "pi_1",
      .payouts = {{minor_units{600}, at(2), true, true}},
      .reversals = {{reversal_kind::dispute, reversal_state::completed, "dp_1", minor_units{300},
                     "fraudulent", at(3), 1}},
      .covered = minor_units{300}};
  auto const archived = archived_payment{.payment = {1, 2}, .row = row, .kept_until = at(9)};
  return {record{.at = at(5),
                 .identity = {},
                 .result = {},
                 .events = {payments_archived{8, {archived}}, payment_restored{archived},
                            student_trips_forgotten{service_day{20'779}}}}};
}

inline std::vector<record> travel_events() {
  auto const bus = departure_id{service_id{3}, service_day{20779}};
  auto const split = exchange{.order = {1, 2}, .tickets = {0}, .is_split = true};
  auto const vacated = departure_restocked::new_place{
      .order = {1, 2}, .place = ticket_place::vacated, .coach = "01", .label = "9C"};
  return {record{
      .at = instant{milliseconds{5}},
      .identity = {},
      .result = {},
      .events = {
          departure_cancelled{bus, {}, false, true},
          departure_shortened{bus, stop_index{0}, stop_index{2}, {}, true},
          departure_restocked{bus, "van", 7, {}, {vacated}, {}, {}, true, stop_index{1}},
          seats_blocked{bus, {}, {{"06", {station_id{4}, station_id{9}}, {"1A"}}}},
          order_reserved{.order = {5, 6}, .money = {}, .tickets = {}, .replaces = split},
          tickets_changed{.order = {5, 6}, .old_order = {1, 2}, .retaken_code = "SORRY"},
          tickets_refunded{.order = {5, 6}, .tickets = {0}, .returned_code = "SORRY"},
          order_affected{
              .order = {5, 6}, .tickets = {}, .fee_free = {1}, .is_lasting = true, .is_kept = true},
      }}};
}

inline std::vector<record> boarding_events() {
  return {record{.at = instant{milliseconds{5}},
                 .identity = {},
                 .result = {},
                 .events = {check_in_undone{.departure = {service_id{3}, service_day{20779}},
                                            .order = {5, 6},
                                            .ticket = 1,
                                            .staff = account_id{9}}}}};
}

}  // namespace chepiao::test
