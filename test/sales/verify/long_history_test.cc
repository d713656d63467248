// The audit of journals that last for months: what it forgets, and how it resumes.

#include <algorithm>
#include <bit>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "platform/base/bytes.h"
#include "platform/journal/memory_log.h"
#include "platform/journal/snapshot_file.h"
#include "platform/journal/sqlite_log.h"
#include "sales/event/record.h"
#include "sales/verify/audit.h"
#include "test/sales/verify/resumed_audit.h"
#include "test/support/manual_clock.h"
#include "test/support/temporary_folder.h"

namespace chepiao::long_history_tests {
namespace {

using namespace std::chrono_literals;
using codes = std::vector<std::string>;
using saved_state = std::vector<std::byte>;

constexpr auto kPrice = minor_units{100};
auto const kStart = test::manual_clock{}.now();

instant start_of(int day) {
  return kStart + std::chrono::days{day};
}

departure_id departure_on(int day) {
  return {service_id{1}, service_day{20'000 + day}};
}

order_id order_on(int day, std::uint64_t number) {
  return {static_cast<std::uint64_t>(start_of(day).time_since_epoch().count()) << 16U, number};
}

payment_id payment_on(int day) {
  return {1, static_cast<std::uint64_t>(day)};
}

departure_opened opening(int day) {
  return {.departure = departure_on(day),
          .stops = 2,
          .classes = {{place_class_id{0}, 10}},
          .closes_at = start_of(day) + 12h};
}

held_ticket ticket_on(int day, std::uint16_t seat) {
  auto t = held_ticket{};
  t.departure = departure_on(day);
  t.to = stop_index{1};
  t.seat = seat_index{seat};
  t.price = kPrice;
  return t;
}

// A railway that sells one train a day.
struct railway {
  explicit railway(int days) {
    log.begin_epoch(kStart, "test");
    write({promo_code_defined{"FREE", {.money = {}}, true}});
    run(days);
  }

  void write(std::vector<event> events, std::optional<order_id> placed = {}) {
    auto r = record{.at = now, .identity = {}, .result = {}, .events = std::move(events)};
    if (placed) {
      r.identity = command_identity{.id = {std::bit_cast<digest128>(*placed)}};
      r.result = recorded_result{.order = *placed, .status = order_status::reserved};
    }
    log.append(now, 1, encode(std::vector{r}));
  }

  order_reserved hold(order_id id, std::vector<held_ticket> tickets) const {
    return {.order = id,
            .account = account_id{id.high},
            .money = {},
            .expires_at = now + 600s,
            .tickets = std::move(tickets)};
  }

  // Each day one order travels and one is cancelled, and everything is over by the evening.
  void run(int days) {
    for (auto const end = today + days; today < end; now = start_of(++today)) {
      auto const sale = static_cast<std::uint64_t>(today) + 1;
      auto const day = departure_on(today).day;
      auto travels = hold(order_on(today, 1), {ticket_on(today, 0)});
      auto cancels = hold(order_on(today, 2), {ticket_on(today, 1)});
      travels.admitted = hall_admission{sale, 1};
      cancels.admitted = hall_admission{sale, 2};
      cancels.promo = promo_use{"FREE", {}};
      auto const payment = payment_on(today);
      auto const method = payment_method::alipay;
      write({hall_opened{sale, day, day, {}, now + 1h}, opening(today)});
      write({travels}, travels.order);
      write({cancels}, cancels.order);
      write({payment_begun{payment, travels.order, travels.account, method, {}, kPrice}});
      write({payment_received{payment, travels.order, "1"},
             payment_captured{travels.order, method, kPrice}, order_ticketed{travels.order}});
      write({order_cancelled{cancels.order}, hall_closed{sale}});
      now += 12h;
      write({departure_closed{departure_on(today)}, keys_forgotten{now - 1h},
             orders_settled{{travels.order, cancels.order}}, payments_forgotten{{payment}}});
    }
  }

  codes findings() {
    EXPECT_TRUE(test::resumes_like_one_pass(log, 7));
    auto out = codes{};
    for (auto const& finding : audit(log).findings) {
      out.push_back(finding.code);
    }
    return out;
  }

  saved_state state() {
    auto out = saved_state{};
    EXPECT_TRUE(test::resume_audit(log, out).clean());
    return out;
  }

  std::shared_ptr<journal::memory_disk> disk = std::make_shared<journal::memory_disk>();
  journal::memory_log log{disk};
  int today = 0;
  instant now = kStart;
};

constexpr auto kDays = 40;  // enough to forget the first departures

codes findings_after(std::vector<event> events) {
  auto history = railway{kDays};
  history.write({opening(kDays)});
  history.write(std::move(events));
  return history.findings();
}

order_reserved new_hold(order_id id, int travel_day = kDays) {
  return {.order = id,
          .money = {},
          .expires_at = start_of(kDays) + 600s,
          .tickets = {ticket_on(travel_day, 0)}};
}

TEST(long_history, leaves_a_state_of_the_same_size) {
  EXPECT_EQ(railway{10 * kDays}.state().size(), railway{kDays}.state().size());
}

TEST(long_history, is_counted_in_full) {
  auto history = railway{kDays};
  auto const report = audit(history.log);
  EXPECT_TRUE(report.clean());
  EXPECT_EQ(report.departures, 40U);
  EXPECT_EQ(report.orders, 80U);
  EXPECT_EQ(report.orders_ticketed, 40U);
  EXPECT_EQ(report.captured_minor, 4000);
}

TEST(long_history, allows_no_event_about_what_is_over) {
  EXPECT_EQ(findings_after({order_cancelled{order_on(kDays - 1, 1)}}),
            codes{"settled_order_changed"});
  EXPECT_EQ(findings_after({order_cancelled{order_on(0, 1)}}), codes{"order_unknown"});
  EXPECT_EQ(findings_after({payment_ended{payment_on(0)}}), codes{"payment_unknown"});
  EXPECT_EQ(findings_after({opening(0)}), codes{"departure_opened_after_its_end"});
  EXPECT_EQ(findings_after({new_hold(order_on(kDays, 1), 0)}), codes{"departure_not_opened"});
}

TEST(long_history, allows_no_second_use_of_an_order_id) {
  for (auto const day : {0, kDays / 2, kDays - 3, kDays - 2, kDays - 1}) {
    EXPECT_EQ(findings_after({new_hold(order_on(day, 1))}), codes{"order_made_twice"}) << day;
  }
  EXPECT_EQ(findings_after({new_hold(order_on(kDays, 1))}), codes{});
}

TEST(long_history, allows_a_derived_order_id_that_looks_old) {
  auto const id = order_on(5, 77);
  auto const payment = payment_on(kDays);
  auto const method = payment_method::alipay;
  EXPECT_EQ(findings_after({payment_begun{payment, id, {}, method, {}, kPrice},
                            payment_received{payment, id, "1"}, new_hold(id),
                            payment_captured{id, method, kPrice}, order_ticketed{id}}),
            codes{});
}

TEST(long_history, allows_no_second_use_of_a_recent_payment_id_or_admission) {
  EXPECT_EQ(findings_after(
                {payment_begun{payment_on(kDays - 1), {}, {}, payment_method::alipay, {}, kPrice}}),
            codes{"payment_begun_twice"});
  auto history = railway{1};
  history.now -= 1h;
  auto again = history.hold(order_on(1, 1), {ticket_on(1, 0)});
  again.admitted = hall_admission{1, 1};
  history.write({opening(1), again});
  EXPECT_EQ(history.findings(), codes{"admission_used_twice"});
}

TEST(long_history, keeps_an_order_that_outlives_its_first_departure) {
  auto history = railway{0};
  auto const id = order_on(0, 9);
  auto const last_day = 2 * kDays;
  auto outward = opening(0);
  outward.departure.service = service_id{2};
  auto order = history.hold(id, {ticket_on(0, 5), ticket_on(last_day, 5)});
  order.tickets[0].departure = outward.departure;
  history.write({outward, opening(last_day), order, payment_captured{id, {}, kPrice + kPrice},
                 order_ticketed{id}, tickets_refunded{id, {0}, kPrice}});
  history.run(1);
  history.write({departure_closed{outward.departure}});
  history.run(kDays);
  history.now = start_of(last_day + 1);
  history.write({departure_closed{departure_on(last_day)}, orders_settled{{id}}});
  EXPECT_EQ(history.findings(), codes{});
}

TEST(long_history, follows_a_waiting_order_whose_number_has_changed) {
  auto history = railway{2};
  auto wish = waiting_wish{};
  wish.departure = departure_on(kDays);
  wish.prices = {kPrice};
  history.write({opening(kDays), order_waitlisted{.order = order_on(2, 9),
                                                  .money = {},
                                                  .pay_by = history.now + 1h,
                                                  .deposit = kPrice,
                                                  .passengers = {{}},
                                                  .wishes = {wish}}});
  history.run(5);
  auto revised = departure_revised{};
  revised.departure = revised.successor = wish.departure;
  revised.route.run.stops.resize(2);
  auto const version = catalog_version{1};
  history.write({catalog_activated{.version = version}, revised, catalog_followed{version}});
  EXPECT_EQ(history.findings(), codes{"wish_not_revised"});
}

TEST(long_history, survives_a_change_of_an_order_that_was_settled_too_early) {
  auto history = railway{0};
  auto const old = order_on(0, 8);
  auto change = history.hold(order_on(0, 9), {ticket_on(kDays, 1)});
  change.replaces = exchange{.order = old, .tickets = {0}};
  history.write({opening(kDays), history.hold(old, {ticket_on(kDays, 0)}),
                 payment_captured{old, {}, kPrice}, order_ticketed{old}, change,
                 orders_settled{{old}}});
  history.run(3);
  history.write({order_cancelled{change.order}});
  EXPECT_EQ(history.findings(), codes{"settled_too_early"});
}

TEST(resumed_audit, reads_only_the_new_rows) {
  auto history = railway{3};
  auto state = history.state();
  history.write({opening(3)});
  auto read = std::vector<std::uint64_t>{};
  auto const report = audit_after(history.log, state, [&](auto seq) { read.push_back(seq); });
  EXPECT_EQ(read, std::vector{history.log.end().seq});
  EXPECT_EQ(report.rows, history.log.end().seq);
  EXPECT_TRUE(test::resumes_like_one_pass(history.log, 1));
}

TEST(resumed_audit, serializes_a_large_state_in_pieces) {
  auto history = railway{0};
  for (auto day = 0; day < 3000; ++day) history.write({opening(day)});
  auto largest = std::size_t{0};
  audit_after(history.log, {}, {}, [&](auto const& /*at*/, deferred_bytes const& state) {
    state.write_to([&](auto piece) { largest = std::max(largest, piece.size()); });
  });
  EXPECT_LT(largest, history.state().size() / 2);
  EXPECT_TRUE(test::resumes_like_one_pass(history.log, 2000));
}

TEST(resumed_audit, keeps_the_old_state_after_a_finding) {
  auto history = railway{1};
  auto const before = history.state();
  history.write({hall_closed{99}});
  auto state = before;
  EXPECT_FALSE(test::resume_audit(history.log, state).clean());
  EXPECT_EQ(state, before);
}

TEST(resumed_audit, needs_the_row_of_its_state) {
  auto history = railway{2};
  auto shorter = railway{1};
  auto other = railway{0};
  other.write({opening(9)});
  other.run(3);
  for (auto* const log : {&shorter.log, &other.log}) {
    auto state = history.state();
    auto const report = test::resume_audit(*log, state);
    ASSERT_EQ(report.findings_total, 1U);
    EXPECT_EQ(report.findings[0].code, "chain_broken");
    EXPECT_EQ(report.findings[0].seq, history.log.end().seq);
  }
}

TEST(resumed_audit, refuses_a_damaged_state_and_one_of_another_release) {
  auto history = railway{1};
  auto const good = history.state();
  auto damaged = good;
  damaged.back() ^= std::byte{1};
  auto envelope = parse_snapshot(good);
  auto body = saved_state(envelope.state.begin(), envelope.state.end());
  body.front() ^= std::byte{1};
  envelope.state = body;
  for (auto state : {damaged, saved_state(good.begin(), good.end() - 1), to_bytes(envelope)}) {
    EXPECT_THROW(test::resume_audit(history.log, state, [](auto) { ADD_FAILURE(); }),
                 corrupt_bytes);
  }
}

TEST(resumed_audit, of_released_journals_equals_one_pass) {
  for (auto const* const release : {"003bb6a", "2e9c6ed9"}) {
    auto const folder = test::temporary_folder{};
    auto const unpack =
        fmt::format("tar -xzf '{}/test/compat/{}/server.tar.gz' -C '{}' --wildcards './journal.*'",
                    CHEPIAO_SOURCE_DIR, release, folder.path().string());
    ASSERT_EQ(std::system(unpack.c_str()), 0);
    auto log = journal::sqlite_log{folder.path()};
    auto const report = audit(log);
    EXPECT_TRUE(report.clean() && report.orders > 0) << release;
    EXPECT_TRUE(test::resumes_like_one_pass(log, 1)) << release;
  }
}

}  // namespace
}  // namespace chepiao::long_history_tests
