#include "sales/verify/audit.h"

#include <algorithm>
#include <functional>

#include <gtest/gtest.h>

#include "platform/journal/memory_log.h"
#include "sales/engine/engine.h"
#include "sales/event/record.h"
#include "test/sales/read_model/changed_booking.h"
#include "test/sales/verify/resumed_audit.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/small_world.h"
#include "test/support/ticket_bits.h"

namespace chepiao {
namespace {

using namespace std::chrono_literals;

auto const kStart = test::manual_clock{}.now();
constexpr auto kDeparture = departure_id{service_id{3}, test::kToday};

held_ticket ticket(std::uint16_t seat, std::uint16_t from, std::uint16_t to) {
  auto t = held_ticket{};
  t.departure = kDeparture;
  t.seat = seat_index{seat};
  t.from = stop_index{from};
  t.to = stop_index{to};
  t.price = minor_units{100};
  t.coach = "01";
  t.label = "01A";
  return t;
}

event opened(departure_id departure = kDeparture) {
  return departure_opened{
      .departure = departure, .stops = 5, .layout = 1, .classes = {{place_class_id{0}, 10}}};
}

event reserved(std::uint64_t order, std::vector<held_ticket> tickets) {
  return order_reserved{.order = {0, order},
                        .account = account_id{1},
                        .money = {},
                        .expires_at = kStart + 600s,
                        .tickets = std::move(tickets)};
}

event paid(std::uint64_t order, std::int64_t amount) {
  return payment_captured{.order = {0, order}, .method = {}, .amount = minor_units{amount}};
}

event refunded(std::uint64_t order,
               std::vector<std::uint8_t> tickets,
               std::int64_t amount,
               std::int64_t fee = 0) {
  return tickets_refunded{.order = {0, order},
                          .tickets = std::move(tickets),
                          .amount = minor_units{amount},
                          .fee = minor_units{fee}};
}

record happened(std::vector<event> events, milliseconds after = 0ms) {
  return {.at = kStart + after, .identity = {}, .result = {}, .events = std::move(events)};
}

audit_report audit_of(std::vector<record> const& records) {
  auto log = journal::memory_log{std::make_shared<journal::memory_disk>()};
  log.begin_epoch(kStart, "test");
  for (auto const& r : records) {
    auto const one = std::vector{r};
    log.append(std::max(r.at, log.end().at), 1, encode(one));
  }
  EXPECT_TRUE(test::resumes_like_one_pass(log, 1));
  return audit(log);
}

std::vector<std::string> codes(std::vector<record> const& records) {
  auto out = std::vector<std::string>{};
  for (auto const& f : audit_of(records).findings) {
    out.push_back(f.code);
  }
  return out;
}

using testing_codes = std::vector<std::string>;

TEST(audit, an_order_s_whole_life_is_clean) {
  auto const report = audit_of(
      {happened({opened(), reserved(1, {ticket(0, 0, 2), ticket(1, 0, 2)})}),
       happened({reserved(2, {ticket(0, 2, 4)})}), happened({paid(1, 200), order_ticketed{{0, 1}}}),
       happened({refunded(1, {0}, 90, 10)}), happened({reserved(3, {ticket(0, 0, 2)})}),
       happened({order_cancelled{{0, 3}}}), happened({order_expired{{0, 2}}}, 600s),
       happened({refunded(1, {1}, 100)}, 700s)});
  EXPECT_TRUE(report.clean()) << report.findings.at(0).code << report.findings.at(0).detail;
  EXPECT_EQ(report.rows, 9U);
  EXPECT_EQ(report.epochs, 1U);
  EXPECT_EQ(report.records, 8U);
  EXPECT_EQ(report.orders, 3U);
  EXPECT_EQ(report.departures, 1U);
  EXPECT_EQ(report.tickets_live, 0U);
  EXPECT_EQ(report.captured_minor, 200);
  EXPECT_EQ(report.returned_minor, 190);
}

TEST(audit, sees_a_seat_sold_twice) {
  EXPECT_EQ(codes({happened({opened(), reserved(1, {ticket(0, 0, 3)})}),
                   happened({reserved(2, {ticket(0, 2, 4)})})}),
            testing_codes{"seat_sold_twice"});
  EXPECT_EQ(codes({happened({opened(), reserved(1, {ticket(0, 0, 2), ticket(0, 1, 2)})})}),
            testing_codes{"seat_sold_twice"});
}

TEST(audit, sees_seats_that_were_never_opened) {
  EXPECT_EQ(codes({happened({reserved(1, {ticket(0, 0, 3)})})}),
            testing_codes{"departure_not_opened"});
  EXPECT_EQ(codes({happened({opened(), reserved(1, {ticket(10, 0, 3)})})}),
            testing_codes{"seat_out_of_bounds"});
  EXPECT_EQ(codes({happened({opened(), reserved(1, {ticket(0, 0, 5)})})}),
            testing_codes{"seat_out_of_bounds"});
  EXPECT_EQ(codes({happened({opened(), reserved(1, {ticket(0, 3, 3)})})}),
            testing_codes{"seat_out_of_bounds"});
}

TEST(audit, sees_a_departure_opened_over_live_tickets) {
  auto const hold = happened({opened(), reserved(1, {ticket(9, 0, 3)})});
  auto const cancel = happened({order_cancelled{{0, 1}}});
  auto const smaller = happened({departure_opened{
      .departure = kDeparture, .stops = 3, .layout = 2, .classes = {{place_class_id{0}, 5}}}});
  EXPECT_EQ(codes({hold, smaller}), testing_codes{"departure_opened_twice"});
  EXPECT_EQ(codes({hold, cancel, smaller, happened({reserved(2, {ticket(4, 0, 2)})})}),
            testing_codes{});
  EXPECT_EQ(codes({hold, cancel, smaller, happened({reserved(2, {ticket(5, 0, 2)})})}),
            testing_codes{"seat_out_of_bounds"});
  EXPECT_EQ(codes({hold, cancel, smaller, happened({reserved(2, {ticket(4, 0, 3)})})}),
            testing_codes{"seat_out_of_bounds"});
}

TEST(audit, sees_an_expiry_before_its_deadline_and_of_a_paid_order) {
  auto const begin = happened({opened(), reserved(1, {ticket(0, 0, 3)})});
  EXPECT_EQ(codes({begin, happened({order_expired{{0, 1}}}, 600s - 1ms)}),
            testing_codes{"expired_before_its_deadline"});
  EXPECT_EQ(codes({begin, happened({paid(1, 100), order_ticketed{{0, 1}}}),
                   happened({order_expired{{0, 1}}}, 600s)}),
            testing_codes{"paid_order_ended"});
  EXPECT_EQ(codes({begin, happened({paid(1, 100), order_ticketed{{0, 1}}}, 600s)}),
            testing_codes{"paid_after_its_deadline"});
}

TEST(audit, sees_illegal_transitions) {
  auto const begin = happened({opened(), reserved(1, {ticket(0, 0, 3)})});
  auto const illegal = testing_codes{"illegal_transition"};
  EXPECT_EQ(codes({begin, happened({order_ticketed{{0, 1}}})}), illegal);
  EXPECT_EQ(
      codes({begin, happened({order_cancelled{{0, 1}}}), happened({order_cancelled{{0, 1}}})}),
      illegal);
  EXPECT_EQ(codes({begin, happened({paid(1, 100)})}), testing_codes{"paid_without_tickets"});
  EXPECT_EQ(codes({happened({order_cancelled{{0, 9}}})}), testing_codes{"order_unknown"});
  EXPECT_EQ(codes({begin, happened({reserved(1, {ticket(1, 0, 3)})})}),
            testing_codes{"order_made_twice"});
}

TEST(audit, sees_money_that_does_not_add_up) {
  auto const begin = happened({opened(), reserved(1, {ticket(0, 0, 3), ticket(1, 0, 3)})});
  auto const pay = happened({paid(1, 200), order_ticketed{{0, 1}}});
  EXPECT_EQ(codes({begin, happened({paid(1, 199), order_ticketed{{0, 1}}})}),
            testing_codes{"captured_another_amount"});
  EXPECT_EQ(codes({begin, pay, happened({refunded(1, {0}, 101)})}),
            testing_codes{"refund_of_another_amount"});
  EXPECT_EQ(codes({begin, pay, happened({refunded(1, {0}, 100)}), happened({refunded(1, {0}, 0)})}),
            testing_codes{"ticket_refunded_twice"});
  EXPECT_EQ(codes({begin, pay, happened({refunded(1, {2}, 0)})}), testing_codes{"ticket_unknown"});
  auto const too_much = codes({begin, pay, happened({refunded(1, {0}, 300)})});
  EXPECT_TRUE(std::ranges::find(too_much, "refunds_exceed_captures") != too_much.end());
}

TEST(audit, sees_a_command_decided_twice) {
  auto const keyed = [](std::uint8_t key, std::uint64_t order, std::uint16_t seat,
                        milliseconds at) {
    auto r = happened({reserved(order, {ticket(seat, 0, 3)})}, at);
    r.identity = command_identity{.id = {{std::byte{key}}}, .digest = {}};
    r.result = recorded_result{.order = {0, order}, .status = order_status::reserved};
    return r;
  };
  auto const open = happened({opened()});
  EXPECT_EQ(codes({open, keyed(1, 1, 0, 1ms), keyed(1, 2, 1, 2ms)}),
            testing_codes{"command_decided_twice"});
  EXPECT_EQ(codes({open, keyed(1, 1, 0, 1ms), happened({keys_forgotten{kStart + 1ms}}, 2ms),
                   keyed(1, 2, 1, 3ms)}),
            testing_codes{});
  EXPECT_EQ(codes({open, keyed(1, 1, 0, 5ms), happened({keys_forgotten{kStart + 4ms}}, 6ms),
                   keyed(1, 2, 1, 7ms)}),
            testing_codes{"command_decided_twice"});
}

TEST(audit, sees_an_order_settled_too_early) {
  auto const closing = [](instant at) {
    return departure_opened{.departure = kDeparture,
                            .stops = 5,
                            .layout = 1,
                            .classes = {{place_class_id{0}, 10}},
                            .closes_at = at};
  };
  auto const hold = happened({closing(kStart + 10s), reserved(1, {ticket(0, 0, 3)})});
  auto const pay = happened({paid(1, 100), order_ticketed{{0, 1}}});
  auto const close = happened({departure_closed{kDeparture}}, 10s);
  auto const settle = happened({orders_settled{{{0, 1}}}}, 11s);
  EXPECT_EQ(codes({hold, pay, close, settle}), testing_codes{});
  EXPECT_EQ(codes({hold, pay, settle}), testing_codes{"settled_too_early"});
  EXPECT_EQ(codes({hold, settle}), testing_codes{"settled_too_early"});
  EXPECT_EQ(codes({hold, pay, happened({departure_closed{kDeparture}}, 9s), settle}),
            testing_codes{"departure_closed_early"});
  EXPECT_EQ(codes({hold, pay, close, settle, happened({refunded(1, {0}, 100)}, 12s)}),
            testing_codes{"settled_order_changed"});
  EXPECT_EQ(codes({hold, pay, close, happened({reserved(2, {ticket(1, 0, 3)})}, 12s)}),
            testing_codes{"sold_after_its_end"});
}

TEST(audit, sees_a_caller_told_wrong) {
  auto r = happened({opened(), reserved(1, {ticket(0, 0, 3)})});
  r.result = recorded_result{.order = {0, 1}, .status = order_status::ticketed};
  EXPECT_EQ(codes({r}), testing_codes{"told_another_state"});
}

TEST(audit, sees_time_that_falls) {
  EXPECT_EQ(
      codes({happened({opened()}, 5ms), happened({opened({service_id{4}, test::kToday})}, 4ms)}),
      (testing_codes{"time_falls", "row_time_differs"}));
}

TEST(audit, names_the_row_where_the_chain_breaks) {
  auto const disk = std::make_shared<journal::memory_disk>();
  auto log = journal::memory_log{disk};
  log.begin_epoch(kStart, "test");
  auto const one = std::vector{happened({opened()})};
  log.append(kStart, 1, encode(one));
  disk->rows[1].payload[2] ^= std::byte{1};
  auto const report = audit(log);
  ASSERT_EQ(report.findings_total, 1U);
  EXPECT_EQ(report.findings[0].code, "chain_broken");
  EXPECT_EQ(report.findings[0].seq, 2U);
}

dated_itinerary route_through(std::vector<std::uint32_t> const& stations) {
  auto route =
      dated_itinerary{.day_start = kStart, .run = {.numbers = {"G1"}, .kind = "G", .stops = {}}};
  for (auto const id : stations) {
    route.run.stops.emplace_back().station.id = station_id{id};
    route.run.stops.back().departs_s = 3600;
  }
  return route;
}

// Through stations 1 to 5. Order 1 has paid for seat 0 from station 1 to station 3.
record sold_with_route() {
  auto opening = std::get<departure_opened>(opened());
  opening.route = route_through({1, 2, 3, 4, 5});
  return happened({opening, reserved(1, {ticket(0, 0, 2)}), paid(1, 100), order_ticketed{{0, 1}}});
}

// Station 9 is added before station 3, and order 1 keeps its seat.
departure_revised with_added_stop() {
  auto e = departure_revised{};
  e.departure = e.successor = kDeparture;
  e.route = route_through({1, 2, 9, 3, 4, 5});
  e.classes = {{place_class_id{0}, 10}};
  e.runs_to = stop_index{5};
  auto& kept = e.tickets.emplace_back();
  kept.order = {0, 1};
  kept.to = stop_index{3};
  return e;
}

record activation(std::uint32_t number,
                  std::vector<event> events,
                  conflict_policy policy = conflict_policy::refund) {
  auto const version = catalog_version{number};
  events.insert(events.begin(), catalog_activated{.version = version, .on_conflict = policy});
  events.emplace_back(catalog_followed{version});
  return happened(std::move(events));
}

event affected(std::vector<std::uint8_t> fee_free = {}, bool notifies = true) {
  return order_affected{
      .order = {0, 1}, .tickets = {0}, .fee_free = std::move(fee_free), .notifies = notifies};
}

seat_block block(std::uint16_t seat, std::uint16_t from, std::uint16_t to) {
  return {.seat = seat_index{seat},
          .from = stop_index{from},
          .to = stop_index{to},
          .coach = "01",
          .label = "01A"};
}

TEST(audit, keeps_seats_taken_under_new_stops_and_a_new_id) {
  auto revised = with_added_stop();
  revised.successor.service = service_id{7};
  auto const sell = [&](std::uint16_t from) {
    auto t = ticket(0, from, 5);
    t.departure = revised.successor;
    return codes({sold_with_route(), activation(1, {revised}), happened({reserved(2, {t})})});
  };
  EXPECT_EQ(sell(3), testing_codes{});
  EXPECT_EQ(sell(2), testing_codes{"seat_sold_twice"});
  EXPECT_EQ(codes({sold_with_route(), activation(1, {revised}),
                   happened({reserved(2, {ticket(1, 0, 1)})})}),
            testing_codes{"departure_not_opened"});
}

TEST(audit, sees_a_revision_that_damages_a_ticket) {
  auto const after = [](departure_revised const& e,
                        conflict_policy policy = conflict_policy::refund) {
    return codes({sold_with_route(), activation(1, {e}, policy)});
  };
  auto e = with_added_stop();
  e.tickets[0].to = stop_index{2};
  EXPECT_EQ(after(e), testing_codes{"ticket_for_other_stations"});
  e.tickets[0].place = ticket_place::none;
  EXPECT_EQ(after(e), testing_codes{});
  EXPECT_EQ(after(e, conflict_policy::refuse), testing_codes{"conflict_not_refused"});
  e.tickets.clear();
  EXPECT_EQ(after(e), testing_codes{"ticket_not_revised"});
  e = with_added_stop();
  e.classes[0].place_class = place_class_id{1};
  EXPECT_EQ(after(e), testing_codes{"seat_out_of_bounds"});
  e = with_added_stop();
  e.blocks = {block(0, 2, 4)};
  EXPECT_EQ(after(e), testing_codes{"blocked_seat_sold"});
}

TEST(audit, sees_activations_out_of_order) {
  auto const begun = happened({catalog_activated{.version = catalog_version{1}}});
  EXPECT_EQ(codes({activation(2, {}), activation(2, {})}), testing_codes{"version_does_not_rise"});
  EXPECT_EQ(codes({begun, sold_with_route()}), testing_codes{"decided_while_following"});
  EXPECT_EQ(codes({happened({catalog_followed{}})}), testing_codes{"followed_without_activation"});
  EXPECT_EQ(codes({sold_with_route(), happened({with_added_stop()})}),
            testing_codes{"revised_without_activation"});
}

TEST(audit, allows_one_notice_for_each_order_and_version) {
  EXPECT_EQ(codes({sold_with_route(), activation(1, {affected(), affected({}, false)}),
                   activation(2, {affected()})}),
            testing_codes{});
  EXPECT_EQ(codes({sold_with_route(), activation(1, {affected(), affected()})}),
            testing_codes{"notified_twice"});
}

TEST(audit, sees_a_fee_on_a_fee_free_ticket) {
  auto const with_fee = happened({refunded(1, {0}, 90, 10)});
  EXPECT_EQ(codes({sold_with_route(), activation(1, {affected()}), with_fee}), testing_codes{});
  EXPECT_EQ(codes({sold_with_route(), activation(1, {affected({0})}), with_fee}),
            testing_codes{"fee_on_a_free_ticket"});
  auto const after_departure = happened(with_fee.events, 3600s);
  EXPECT_EQ(codes({sold_with_route(), activation(1, {affected({0})}), after_departure}),
            testing_codes{});
}

namespace changed_booking = test::changed_booking;

order_reserved& last_hold(std::vector<record>& records) {
  return std::get<order_reserved>(records.back().events.front());
}

TEST(audit, follows_changes_across_the_orders_of_a_booking) {
  auto const report = audit_of(changed_booking::history());
  EXPECT_TRUE(report.clean()) << report.findings.at(0).code;
  EXPECT_EQ(report.tickets_live, 2U);
  EXPECT_EQ(report.captured_minor - report.returned_minor, 205);
}

TEST(audit, checks_the_other_orders_of_a_change) {
  auto records = changed_booking::history(changed_booking::joint_hold);
  records.back().events.emplace_back(
      tickets_refunded{test::order_number(2), {0}, minor_units{100}});
  EXPECT_EQ(codes(records), testing_codes{"refunded_while_changing"});

  records = changed_booking::history(changed_booking::joint_hold);
  last_hold(records).replaces.value().others[0].tickets = ticket_bits(0b10);
  EXPECT_EQ(codes(records), testing_codes{"ticket_unknown"});

  records = changed_booking::history(changed_booking::joint_hold);
  std::get<order_reserved>(records[changed_booking::simple_change].events[0]).account = test::kBob;
  EXPECT_EQ(codes(records), testing_codes(2, "changed_by_another"));

  records = changed_booking::history(changed_booking::joint_payment);
  std::get<tickets_changed>(records.back().events[1]).others.clear();
  EXPECT_EQ(codes(records), testing_codes{"change_of_another_order"});
}

TEST(audit, lets_only_a_refunded_ticket_be_rebooked_and_only_once) {
  auto const after_rebooking = [](ticket_set const& tickets) {
    auto records = changed_booking::history();
    auto& change = std::get<order_reserved>(records[changed_booking::joint_hold].events[0]);
    change.replaces.value().rebooks = tickets;
    return codes(records);
  };
  auto const first = test::order_number(1);
  EXPECT_EQ(after_rebooking({{first, ticket_bits(0b100)}}), testing_codes{"ticket_rebooked_twice"});
  EXPECT_EQ(after_rebooking({{first, ticket_bits(0b010)}}), testing_codes{"rebooked_without_refund"});

  auto of_nothing = changed_booking::history(changed_booking::rebook_hold);
  last_hold(of_nothing).replaces.value().rebooks.clear();
  EXPECT_EQ(codes(of_nothing), testing_codes{"change_malformed"});
}

TEST(audit, counts_no_use_of_a_code_whose_discount_a_change_keeps) {
  auto records = changed_booking::history(changed_booking::joint_hold);
  auto& sale = records.front().events;
  last_hold(records).promo = promo_use{"HALF", minor_units{300}};
  std::get<order_reserved>(sale[1]).promo = last_hold(records).promo;
  sale.insert(sale.begin(),
              promo_code_defined{"HALF", {.percent_off = 50, .money = {}, .max_uses = 1}, true});
  EXPECT_EQ(codes(records), testing_codes{});
  last_hold(records).replaces.reset();
  EXPECT_EQ(codes(records), testing_codes{"promo_code_overused"});
}

TEST(audit, lets_only_a_withdrawn_departure_come_back) {
  auto const withdrawn = departure_cancelled{kDeparture, {}, true};
  auto const cancelled = happened({departure_cancelled{kDeparture, {}}});
  auto const back = activation(2, {with_added_stop()});
  auto const runs_again = testing_codes{"departure_runs_further_again"};
  EXPECT_EQ(codes({sold_with_route(), activation(1, {withdrawn}), back}), testing_codes{});
  EXPECT_EQ(codes({sold_with_route(), cancelled, back}), runs_again);
  EXPECT_EQ(codes({sold_with_route(), cancelled, activation(1, {withdrawn}), back}), runs_again);
}

TEST(audit, sees_a_sale_of_what_the_operator_withholds) {
  auto const blocked = happened({seats_blocked{kDeparture, {block(1, 1, 3)}}});
  auto const hold = happened({reserved(2, {ticket(1, 2, 4)})});
  auto restock = departure_restocked{};
  restock.departure = kDeparture;
  restock.classes = {{place_class_id{0}, 5}};
  EXPECT_EQ(codes({sold_with_route(), blocked, hold}), testing_codes{"blocked_seat_sold"});
  EXPECT_EQ(codes({sold_with_route(), hold, blocked}), testing_codes{"blocked_seat_sold"});
  EXPECT_EQ(codes({sold_with_route(), blocked, happened({restock}), hold}), testing_codes{});
  restock.blocks = {block(1, 1, 3)};
  EXPECT_EQ(codes({sold_with_route(), blocked, happened({restock}), hold}),
            testing_codes{"blocked_seat_sold"});
  auto closed = departure_status{};
  closed.sales_closed = true;
  EXPECT_EQ(codes({sold_with_route(), happened({departure_status_set{kDeparture, closed}}), hold}),
            testing_codes{"sold_while_sales_closed"});
}

// The engine itself, driven at random: the independent check has nothing to say.
constexpr auto kVoucher = voucher_from(0x100, false);
auto const kCardCloses = kStart + 48h;

event goodwill(std::int64_t amount, voucher_id voucher = kVoucher) {
  return voucher_adjusted{.voucher = voucher, .money = {}, .amount = minor_units{amount}};
}

event redeemed(std::uint64_t order, std::int64_t amount, voucher_id voucher = kVoucher) {
  return voucher_redeemed{.order = {0, order},
                          .voucher = voucher,
                          .payment = {0, order},
                          .money = {},
                          .amount = minor_units{amount}};
}

record paid_in_cash(std::uint64_t order, std::int64_t amount) {
  auto const payment = payment_id{1, order};
  auto const method = payment_method::counter;
  return happened(
      {payment_begun{payment, {0, order}, account_id{1}, method, {}, minor_units{amount}},
       payment_received{payment, order_id{0, order}, {}},
       payment_captured{{0, order}, method, minor_units{amount}}, order_ticketed{{0, order}}});
}

// Against the sandbox's account, so that the books add up.
record closing_with(std::int64_t vouchers, std::int64_t goodwill) {
  return happened({day_closed{.day = test::kToday,
                              .balances = {{{}, 0, minor_units{-vouchers - goodwill}},
                                           {{}, 11, minor_units{vouchers}},
                                           {{}, 12, minor_units{goodwill}}}}});
}

event card(std::uint64_t order, product_kind kind) {
  return card_ordered{.order = {0, order},
                      .account = account_id{1},
                      .money = {},
                      .expires_at = kStart + 600s,
                      .card = {.kind = kind,
                               .price = minor_units{500},
                               .refundable_until = kCardCloses,
                               .closes_at = kCardCloses,
                               .first_day = test::kToday,
                               .last_day = test::kToday,
                               .rides = 2}};
}

record card_bought(product_kind kind) {
  auto const voucher = kind == product_kind::gift_card ? kVoucher : voucher_id{};
  return happened({opened(), card(9, kind), paid(9, 500), card_issued{{0, 9}, voucher}});
}

held_ticket ride(std::uint16_t seat) {
  auto t = ticket(seat, 0, 2);
  t.price = {};
  t.offer.edit().pass = pass_use{.pass = {0, 9}, .name = {"ten"}};
  return t;
}

held_ticket with_bicycle(held_ticket t, std::int64_t price = 30) {
  t.price += minor_units{30};
  t.offer.edit().extras.push_back({.name = {"bicycle"}, .price = minor_units{price}});
  return t;
}

// Order 2 replaces the first ticket of order 1.
event change_to(held_ticket t, bool keeps_places) {
  auto e = std::get<order_reserved>(reserved(2, {std::move(t)}));
  e.replaces = exchange{.order = {0, 1}, .tickets = {0}, .keeps_places = keeps_places};
  return e;
}

event change_completed(std::int64_t credit, std::int64_t returned = 0) {
  return tickets_changed{.order = {0, 2},
                         .credit = minor_units{credit},
                         .returned = minor_units{returned},
                         .old_order = {0, 1}};
}

TEST(audit, follows_the_life_of_a_card) {
  auto const pass = card_bought(product_kind::pass);
  auto const closed = happened({card_closed{{0, 9}}}, 48h);
  auto const settled = happened({orders_settled{{{0, 9}}}}, 48h);
  auto const refund = [](std::int64_t amount, milliseconds after = 0ms) {
    return happened({card_refunded{{0, 9}, minor_units{amount}, minor_units{10}}}, after);
  };
  auto const illegal = testing_codes{"illegal_transition"};
  EXPECT_EQ(codes({pass, closed, settled}), testing_codes{});
  EXPECT_EQ(codes({pass, refund(400), settled}), testing_codes{});
  EXPECT_EQ(codes({pass, settled}), testing_codes{"settled_too_early"});
  EXPECT_EQ(codes({pass, happened({card_closed{{0, 9}}})}), testing_codes{"card_closed_early"});
  EXPECT_EQ(codes({pass, refund(491)}), testing_codes{"refund_of_another_amount"});
  EXPECT_EQ(codes({pass, refund(400, 48h)}), testing_codes{"card_refunded_too_late"});
  EXPECT_EQ(codes({pass, refund(100), refund(100)}), illegal);
  auto const ordered = happened({card(9, product_kind::pass)});
  EXPECT_EQ(codes({ordered, happened({card_issued{{0, 9}}})}), illegal);
  EXPECT_EQ(codes({ordered, happened({paid(9, 500), order_ticketed{{0, 9}}})}), illegal);
  EXPECT_EQ(codes({ordered, happened({paid(9, 500), card_issued{{0, 9}, kVoucher}})}),
            testing_codes{"card_malformed"});
}

TEST(audit, sees_a_voucher_overspent) {
  auto const overspent = testing_codes{"voucher_overspent"};
  auto const begin = happened({opened(), goodwill(80), reserved(1, {ticket(0, 0, 2)}),
                               reserved(2, {ticket(1, 0, 2)}), redeemed(1, 60)});
  EXPECT_EQ(codes({begin, happened({redeemed(2, 20)})}), testing_codes{});
  EXPECT_EQ(codes({begin, happened({redeemed(2, 21)})}), overspent);
  EXPECT_EQ(codes({begin, happened({goodwill(-21)})}), overspent);
  EXPECT_EQ(codes({begin, happened({order_cancelled{{0, 1}}, redeemed(2, 80)})}), testing_codes{});
  EXPECT_EQ(codes({begin, happened({goodwill(90), redeemed(2, 101)})}),
            testing_codes{"redeemed_more_than_due"});
  EXPECT_EQ(codes({begin, paid_in_cash(1, 100)}), testing_codes{"captured_another_amount"});

  auto const gift = card_bought(product_kind::gift_card);
  auto const refund = happened({card_refunded{{0, 9}, minor_units{500}}});
  EXPECT_EQ(codes({gift, refund, closing_with(0, 0)}), testing_codes{});
  EXPECT_EQ(codes({gift, happened({reserved(1, {ticket(0, 0, 2)}), redeemed(1, 1)}), refund}),
            overspent);
  EXPECT_EQ(codes({gift, happened({card(8, product_kind::gift_card), redeemed(8, 1)})}),
            testing_codes{"gift_card_paid_by_voucher"});
}

TEST(audit, returns_to_a_voucher_only_what_the_later_payments_do_not_cover) {
  auto const begin =
      happened({opened(), goodwill(80), reserved(1, {ticket(0, 0, 2)}), redeemed(1, 60)});
  auto const after = [&](record const& then, record const& closing) {
    return codes({begin, paid_in_cash(1, 40), then, closing});
  };
  auto const refund = happened({refunded(1, {0}, 90, 10)});
  EXPECT_EQ(after(refund, closing_with(70, -80)), testing_codes{});
  EXPECT_EQ(after(refund, closing_with(80, -80)), testing_codes{"vouchers_differ_from_the_books"});
  EXPECT_EQ(after(refund, closing_with(70, -70)), testing_codes{"goodwill_differs_from_the_books"});

  auto as_credit = std::get<tickets_refunded>(refund.events[0]);
  as_credit.voucher = voucher_from(0x200, false);
  EXPECT_EQ(after(happened({as_credit}), closing_with(110, -80)), testing_codes{});

  auto const changed = happened({change_to(ticket(1, 0, 2), false), change_completed(100),
                                 order_ticketed{{0, 2}}, refunded(2, {0}, 100)});
  EXPECT_EQ(after(changed, closing_with(80, -80)), testing_codes{});
}

TEST(audit, sees_a_test_voucher_pay_as_real_money) {
  auto const voucher = voucher_from(0x100, true);
  EXPECT_EQ(codes({happened({opened(), goodwill(60, voucher), reserved(1, {ticket(0, 0, 2)}),
                             redeemed(1, 60, voucher)}),
                   paid_in_cash(1, 40)}),
            testing_codes{"test_money_became_real"});
}

TEST(audit, sees_a_pass_overused) {
  auto const pass = card_bought(product_kind::pass);
  auto const both = happened(
      {reserved(1, {ride(0)}), paid(1, 0), order_ticketed{{0, 1}}, reserved(3, {ride(1)})});
  auto const third = happened({reserved(4, {ride(2)})});
  EXPECT_EQ(codes({pass, both, third}), testing_codes{"pass_overused"});
  EXPECT_EQ(codes({pass, both, happened({order_cancelled{{0, 3}}}), third}), testing_codes{});
  EXPECT_EQ(codes({pass, both, happened({refunded(1, {0}, 0)}), third}), testing_codes{});
  auto const changed =
      happened({change_to(ride(5), false), change_completed(0), order_ticketed{{0, 2}}});
  EXPECT_EQ(codes({pass, both, changed}), testing_codes{});
  EXPECT_EQ(codes({pass, both, changed, third}), testing_codes{"pass_overused"});

  auto const invalid = testing_codes{"pass_not_valid"};
  auto tomorrow = ride(0);
  tomorrow.boards_after = 1;
  EXPECT_EQ(codes({pass, happened({reserved(1, {tomorrow})})}), invalid);
  EXPECT_EQ(codes({happened({opened(), card(9, product_kind::pass)}), third}), invalid);
  EXPECT_EQ(codes({pass, happened({card_refunded{{0, 9}, minor_units{500}}}), third}), invalid);
}

TEST(audit, sees_extras_that_cost_more_than_their_ticket) {
  EXPECT_EQ(codes({happened({opened(), reserved(1, {with_bicycle(ticket(0, 0, 2), 131)})})}),
            testing_codes{"extras_exceed_the_price"});
}

TEST(audit, lets_a_change_of_extras_borrow_exactly_its_old_place) {
  auto const sold =
      happened({opened(), reserved(1, {ticket(0, 0, 2)}), paid(1, 100), order_ticketed{{0, 1}}});
  auto const pending = happened({change_to(with_bicycle(ticket(0, 0, 2)), true)});
  auto const done = happened({paid(2, 30), change_completed(100), order_ticketed{{0, 2}}});
  auto const same_seat = happened({reserved(3, {ticket(0, 1, 2)})});
  auto const twice = testing_codes{"seat_sold_twice"};
  auto const another = testing_codes{"borrows_another_place"};
  EXPECT_EQ(codes({sold, pending, done, same_seat}), twice);
  EXPECT_EQ(codes({sold, pending, happened({order_cancelled{{0, 2}}}), same_seat}), twice);
  EXPECT_EQ(codes({sold, pending, done, happened({refunded(2, {0}, 130)}), same_seat}),
            testing_codes{});
  EXPECT_EQ(codes({sold, happened({change_to(ticket(1, 0, 2), true)})}), another);
  EXPECT_EQ(codes({sold, happened({change_to(ticket(0, 0, 3), true)})}), another);

  auto restock = departure_restocked{.departure = kDeparture,
                                     .formation = "short",
                                     .classes = {{place_class_id{0}, 10}},
                                     .places = {{{0, 1}, 0, {}, seat_index{4}, "02", "01A"}},
                                     .replacements = {}};
  EXPECT_EQ(codes({sold, pending, happened({restock})}), another);
  restock.places.push_back({{0, 2}, 0, {}, seat_index{4}, "02", "01A"});
  EXPECT_EQ(codes({sold, pending, happened({restock}), done, same_seat}), testing_codes{});
}

TEST(audit, lets_a_borrowed_place_follow_a_revision) {
  auto const pending = happened({change_to(with_bicycle(ticket(0, 0, 2)), true)});
  auto const done = happened({paid(2, 30), change_completed(100), order_ticketed{{0, 2}}});
  auto e = with_added_stop();
  EXPECT_EQ(codes({sold_with_route(), pending, activation(1, {e})}),
            testing_codes{"borrows_another_place"});
  e.tickets.push_back(e.tickets.front());
  e.tickets.back().order = {0, 2};
  EXPECT_EQ(codes({sold_with_route(), pending, activation(1, {e}), done}), testing_codes{});
}

TEST(audit, keeps_a_waitlist_order_s_promo_code_only_if_it_gets_the_discount) {
  auto const code =
      promo_code_defined{.code = "ONCE", .terms = {.percent_off = 10, .money = {}, .max_uses = 1}};
  auto const use = promo_use{"ONCE", minor_units{10}};
  auto const wish = [](std::int64_t discount) {
    return waiting_wish{.departure = kDeparture,
                        .to = stop_index{2},
                        .closes_at = kStart + 1h,
                        .prices = {minor_units{100 - discount}},
                        .discount = minor_units{discount}};
  };
  auto const waits = happened({opened(), code,
                               order_waitlisted{.order = {0, 1},
                                                .money = {},
                                                .pay_by = kStart + 600s,
                                                .ends_at = kStart + 1h,
                                                .deposit = minor_units{100},
                                                .passengers = {{}},
                                                .wishes = {wish(10), wish(0)},
                                                .promo = use},
                               paid(1, 100)});
  auto const granted = [](std::int64_t discount) {
    auto t = ticket(0, 0, 2);
    t.price = minor_units{100 - discount};
    return happened({order_granted{{0, 1}, {t}, minor_units{discount}, minor_units{discount}}});
  };
  auto discounted = with_bicycle(ticket(1, 0, 2));
  discounted.price = minor_units{120};
  auto hold = std::get<order_reserved>(reserved(2, {discounted}));
  hold.promo = use;
  auto const again = happened({hold});
  auto const overused = testing_codes{"promo_code_overused"};
  EXPECT_EQ(codes({waits, again}), overused);
  EXPECT_EQ(codes({waits, granted(10), again}), overused);
  EXPECT_EQ(codes({waits, granted(0), again}), testing_codes{});
  EXPECT_EQ(codes({waits, happened({order_cancelled{{0, 1}}}), again}), testing_codes{});
  EXPECT_EQ(codes({waits, granted(11)}), testing_codes{"discount_of_another_amount"});
}

TEST(audit, finds_nothing_in_what_the_engine_decides) {
  auto world = test::small_world{};
  world.add(
      {.number = "G1", .stops = {"A", "B", "C", "D"}, .classes = {{"second", 12}, {"first", 4}}});
  world.add({.number = "G2", .stops = {"C", "D", "E"}, .classes = {{"second", 6}}});
  world.finish();
  world.limits.unpaid_orders_per_account_max = 3;
  world.limits.cancellations_per_day_max = 0;
  world.limits.key_lifetime = 3600s;
  auto chance = test::seeded_rng{42};
  auto clock = test::manual_clock{};
  auto machine = engine{world.rules(), nullptr};
  auto log = journal::memory_log{std::make_shared<journal::memory_disk>()};
  log.begin_epoch(clock.now(), "test");
  auto orders = std::vector<std::pair<order_id, account_id>>{};
  auto const decide = [&](command c) {
    if (auto decided = machine.decide(c, clock.now()); decided && decided->happened) {
      machine.apply(*decided->happened);
      log.append(clock.now(), 1, encode(std::vector{*decided->happened}));
      return true;
    }
    return false;
  };
  for (auto n = std::uint64_t{1}; n <= 4000; ++n) {
    clock.advance(milliseconds{static_cast<std::int64_t>(chance.below(20'000))});
    while (machine.next_due() && machine.next_due()->at <= clock.now()) {
      ASSERT_TRUE(decide({.identity = {}, .body = machine.next_due()->body}));
    }
    auto identity = command_identity{};
    identity.id.value[0] = static_cast<std::byte>(n & 0xFFU);
    identity.id.value[1] = static_cast<std::byte>((n >> 8U) & 0xFFU);
    auto const roll = chance.below(10);
    if (roll < 5 || orders.empty()) {
      auto const second_train = chance.below(3) == 0;
      auto const from = static_cast<std::uint16_t>(chance.below(2));
      auto leg = leg_request{.departure = {service_id{second_train ? 1U : 0U}, test::kToday + 1},
                             .from = stop_index{from},
                             .to = stop_index{static_cast<std::uint16_t>(from + 1)},
                             .place_class = place_class_id{0},
                             .seats = {}};
      auto hold = hold_seats{.order = {1, n},
                             .account = account_id{1 + chance.below(5)},
                             .legs = {leg},
                             .passengers = {}};
      for (auto i = std::uint64_t{0}; i <= chance.below(3); ++i) {
        hold.passengers.push_back({passenger_id{n * 8 + i}, document_hash{n * 8 + i}, {}});
      }
      if (decide({.identity = identity, .body = hold})) {
        orders.emplace_back(hold.order, hold.account);
      }
      continue;
    }
    auto const [order, account] = orders[chance.below(orders.size())];
    if (roll < 7) {
      decide({.identity = identity, .body = pay_order{order, account, {}}});
    } else if (roll < 8) {
      decide({.identity = identity, .body = cancel_order{order, account}});
    } else {
      decide({.identity = identity, .body = refund_tickets{order, account, {}}});
    }
  }
  auto const report = audit(log);
  EXPECT_TRUE(report.clean()) << report.findings.at(0).code << ": " << report.findings.at(0).detail;
  EXPECT_GT(report.orders, 300U);
  EXPECT_GT(report.captured_minor, 0);
  EXPECT_GT(report.returned_minor, 0);
  EXPECT_EQ(report.tickets_live, machine.count().live_tickets);
  EXPECT_EQ(report.keys, machine.count().keys);
  EXPECT_TRUE(test::resumes_like_one_pass(log, 50));
}

}  // namespace
}  // namespace chepiao
