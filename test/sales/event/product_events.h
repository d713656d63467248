#pragma once

#include <algorithm>
#include <vector>

#include "sales/event/record.h"
#include "test/support/ticket_bits.h"

namespace chepiao::test {

// Every event and field that products have added.
inline std::vector<record> product_events() {
  auto const at = [](int ms) { return instant{milliseconds{ms}}; };
  auto const euro = currency{{'E', 'U', 'R'}};
  auto const senior = coded_name{"senior", "老年", "Senior"};
  auto const ten_trips = coded_name{"ten", "十次卡", "Ten trips"};
  auto const offer = shared_offer{
      {.passenger = senior,
       .counts_trips = true,
       .product = {"saver", "特惠", "Saver"},
       .is_outside_contingent = true,
       .extras = {{{"bike", "自行车", "Bicycle"}, extra_category::bicycle, minor_units{900}}},
       .discounts = {{discount_kind::group, minor_units{150}, 300, 4, 6}},
       .pass = pass_use{{1, 2}, ten_trips, minor_units{1800}, true, true},
       .forfeit = minor_units{70}}};
  auto const ticket = held_ticket{
      .departure = {service_id{3}, service_day{4}}, .coach = "1", .label = "2A", .offer = offer};
  auto const card = card_terms{.name = ten_trips,
                               .price = minor_units{12'000},
                               .refundable_until = at(7),
                               .closes_at = at(8),
                               .holder = passenger_id{9},
                               .document = document_hash{10},
                               .first_day = service_day{11},
                               .last_day = service_day{12},
                               .rides = 10,
                               .scope = {{"bus"}, {"1*"}, {"seat"}, {"ALD", "CED"}},
                               .refund_fee_percent = 5,
                               .holder_type = passenger_type::child,
                               .holder_category = senior};
  auto const voucher = voucher_id{0xABCDEF02};
  return {record{
      .at = at(5),
      .identity = {},
      .result = {},
      .events = {
          order_reserved{
              .order = {3, 4},
              .money = euro,
              .tickets = {ticket},
              .replaces = exchange{.order = {5, 6}, .tickets = {0}, .keeps_places = true}},
          payment_captured{.order = {3, 4}, .method = payment_method::voucher},
          tickets_refunded{
              .order = {3, 4}, .tickets = {0}, .voucher = voucher, .reclaimed = minor_units{2}},
          order_waitlisted{
              .order = {7, 8},
              .money = euro,
              .passengers = {{.offer = offer}},
              .wishes = {{.departure = ticket.departure, .prices = {}, .discount = minor_units{3}}},
              .promo = promo_use{"TEN", minor_units{3}}},
          order_granted{.order = {7, 8}, .tickets = {ticket}, .discount = minor_units{3}},
          card_ordered{{1, 2}, account_id{7}, euro, at(6), sales_channel::counter, card},
          card_issued{{1, 2}, voucher},
          card_refunded{{1, 2},
                        minor_units{90},
                        minor_units{10},
                        refund_cause::waived,
                        account_id{8},
                        waiver_reason::strike,
                        voucher},
          card_closed{{1, 2}}, voucher_redeemed{{3, 4}, voucher, {9, 9}, euro, minor_units{40}},
          voucher_adjusted{voucher, euro, minor_units{-50}, account_id{8}}}}};
}

inline std::vector<record> discount_events() {
  auto ticket = held_ticket{};
  ticket.offer.edit().discounts = {
      {.kind = discount_kind::return_trip, .parts_min = 2, .unused = minor_units{5}}};
  auto out = product_events();
  out.front().events = {
      order_granted{.order = {7, 8}, .tickets = {ticket}},
      discount_returned{{7, 8}, minor_units{5}, refund_cause::waived, voucher_id{6}}};
  return out;
}

// Promo shares, kept and uncollected discounts, and the waitlist's tickets.
inline std::vector<record> price_list_events() {
  auto const euro = currency{{'E', 'U', 'R'}};
  auto ticket = held_ticket{};
  ticket.offer.edit().discounts = {{.kind = discount_kind::kept, .amount = minor_units{5}}};
  ticket.offer.edit().promo = {
      "TEN",          10, minor_units{900}, service_day{11}, service_day{12}, minor_units{13},
      minor_units{14}};
  auto const prices = std::vector{minor_units{20}, minor_units{}};
  auto const waiting = std::vector<waiting_ticket>{{rule_set_id{3}, ticket.offer}, {}};
  auto out = product_events();
  out.front().events = {
      order_reserved{
          .order = {3, 4},
          .money = euro,
          .tickets = {ticket},
          .replaces = exchange{.order = {5, 6}, .tickets = {0}, .uncollected = minor_units{7}}},
      tickets_refunded{.order = {3, 4}, .tickets = {0}, .uncollected = minor_units{-7}},
      order_waitlisted{
          .order = {7, 8},
          .money = euro,
          .passengers = {{}, {.type = passenger_type::child, .on_lap = true}},
          .wishes = {{.departure = {service_id{3}, service_day{4}},
                      .prices = prices,
                      .berths = {{berth_level::upper, minor_units{20}, prices, waiting}},
                      .tickets = waiting}}}};
  return out;
}

inline std::vector<record> counter_events() {
  auto out = product_events();
  out.front().events = {payment_begun{.payment = {1, 2},
                                      .order = {7, 8},
                                      .account = account_id{3},
                                      .method = payment_method::counter,
                                      .money = {{'E', 'U', 'R'}},
                                      .amount = minor_units{5},
                                      .staff = account_id{4},
                                      .tender = {"cheque", "Cheque"}},
                        sale_voided{{7, 8}, account_id{3}, account_id{4}, "TEN"},
                        fee_returned{{7, 8}, minor_units{5}, account_id{4}, waiver_reason::strike}};
  return out;
}

inline std::vector<record> refund_events() {
  auto out = product_events();
  auto const samples = out.front().events;
  auto const route =
      refund_route{{{1, 2}, payment_method::counter, "cheque", {}, minor_units{5}},
                   {{3, 4}, payment_method::voucher, "", voucher_id{6}, minor_units{7}},
                   {{}, payment_method::sandbox, "", {}, minor_units{8}}};
  auto const first_of = [&]<typename Event>(Event const&) {
    return std::get<Event>(*std::ranges::find_if(
        samples, [](event const& each) { return std::holds_alternative<Event>(each); }));
  };
  out.front().events = {
      order_cancelled{.order = {7, 8}, .refunded_to = route},
      order_expired{.order = {7, 8}, .refunded_to = route},
      tickets_refunded{.order = {7, 8}, .tickets = {0}, .refunded_to = route, .is_partial = true},
      tickets_changed{.order = {7, 8}, .old_order = {5, 6}, .refunded_to = route},
      order_granted{.order = {7, 8}, .tickets = {}, .refunded_to = route},
      card_refunded{.order = {7, 8}, .refunded_to = route},
      discount_returned{.order = {7, 8}, .refunded_to = route},
      fee_returned{.order = {7, 8}, .refunded_to = route},
      payment_received{{1, 2}, order_id{7, 8}, "pi_1", minor_units{20}},
      reversal_recorded{.payment = {1, 2}, .what = {}, .voucher = voucher_id{6}},
      voucher_adjusted{voucher_id{6}, {{'E', 'U', 'R'}}, minor_units{}, account_id{4}, true},
      order_recalled{.order = {7, 8},
                     .number = 2,
                     .request = 3,
                     .digest = 4,
                     .account = account_id{5},
                     .money = {{'E', 'U', 'R'}},
                     .channel = sales_channel::counter,
                     .method = payment_method::counter,
                     .sold_at = instant{milliseconds{6}},
                     .tickets = first_of(order_reserved{}).tickets,
                     .pass = first_of(card_ordered{}).card,
                     .gone = ticket_bits(1),
                     .fares = minor_units{9},
                     .fees = minor_units{10},
                     .stand_ins = {route.front()}}};
  return out;
}

inline std::vector<record> compensation_events() {
  auto out = product_events();
  out.front().events = {tickets_compensated{
      .order = {7, 8},
      .tickets = {{0, minor_units{5}}, {2, minor_units{}}},
      .delay = seconds{3600},
      .staff = account_id{4},
      .voucher = voucher_id{6},
      .refunded_to = {{{1, 2}, payment_method::counter, "cheque", {}, minor_units{5}}}}};
  return out;
}

inline std::vector<record> tender_correction_events() {
  auto out = product_events();
  out.front().events = {tender_corrected{.order = {7, 8},
                                         .number = 2,
                                         .request = 3,
                                         .digest = 4,
                                         .staff = account_id{5},
                                         .drawer = account_id{6},
                                         .money = {{'E', 'U', 'R'}},
                                         .amount = minor_units{9},
                                         .from = "card",
                                         .to = {"cheque", "Cheque"},
                                         .payments = {{1, 2}, {1, 3}}}};
  return out;
}

// Every field that tax, accepted terms and opening balances have added.
inline std::vector<record> accounting_events() {
  auto const euro = currency{{'E', 'U', 'R'}};
  auto const tax = sale_tax{.lines = {{{"DE", 70}, minor_units{100}, minor_units{7}, 0},
                                      {{"AT", 0}, minor_units{250}, {}, 1}},
                            .fees = {"DE", 190}};
  auto const ticket = held_ticket{.departure = {service_id{3}, service_day{4}},
                                  .coach = "1",
                                  .label = "2A",
                                  .offer = shared_offer{{.tax = tax}}};
  auto out = product_events();
  out.front().events = {
      order_reserved{.order = {3, 4}, .money = euro, .tickets = {ticket}, .accepted_terms = 2},
      order_waitlisted{
          .order = {7, 8}, .money = euro, .passengers = {}, .wishes = {}, .accepted_terms = 3},
      card_ordered{.order = {1, 2}, .money = euro, .card = {.tax = tax}, .accepted_terms = 4},
      payment_captured{.order = {3, 4}, .method = payment_method::counter, .is_opening = true},
      voucher_adjusted{
          .voucher = voucher_id{6}, .money = euro, .amount = minor_units{5}, .is_opening = true}};
  return out;
}

}  // namespace chepiao::test
