#include "identity/abuse/seat_circles.h"

#include <gtest/gtest.h>

#include "identity/abuse/sentry.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"

namespace chepiao::test {
namespace {

constexpr auto kTrain = departure_id{.service = service_id{1}, .day = {}};
constexpr auto kOther = departure_id{.service = service_id{2}, .day = {}};

class seat_circle : public testing::Test {
 protected:
  seat_circles::seats_held order(std::uint64_t number,
                                 std::uint64_t account,
                                 std::vector<std::uint64_t> const& documents,
                                 departure_id departure = kTrain) {
    auto out = seat_circles::seats_held{.order = {.high = 0, .low = number},
                                        .account = account_id{account},
                                        .departure = departure,
                                        .seats = static_cast<std::uint32_t>(documents.size()),
                                        .documents = {}};
    for (auto const d : documents) out.documents.push_back(document_hash{d});
    return out;
  }

  seat_circles circles;
  manual_clock time;
};

TEST_F(seat_circle, is_made_by_documents_and_devices) {
  EXPECT_EQ(circles.held(order(1, 1, {101, 102}), time.now()), 2U);
  EXPECT_EQ(circles.held(order(2, 2, {103}), time.now()), 1U) << "a stranger";
  EXPECT_EQ(circles.held(order(3, 3, {102, 104}), time.now()), 4U) << "they both buy for 102";
  circles.share_device(account_id{2}, 9'999);
  circles.share_device(account_id{3}, 9'999);
  EXPECT_EQ(circles.held(order(4, 1, {105}), time.now()), 6U);
  EXPECT_EQ(circles.held(order(5, 1, {105}, kOther), time.now()), 1U) << "another train";
}

TEST_F(seat_circle, loses_what_is_given_back_and_keeps_what_is_paid) {
  circles.held(order(1, 1, {101, 102}), time.now());
  circles.held(order(2, 2, {102, 103}), time.now());
  EXPECT_EQ(circles.returned({.high = 0, .low = 1}), account_id{1});
  EXPECT_EQ(circles.returned({.high = 0, .low = 1}), std::nullopt) << "once";
  EXPECT_EQ(circles.paid({.high = 0, .low = 2}), account_id{2});
  EXPECT_EQ(circles.held(order(3, 2, {104}), time.now()), 3U);
}

// However accounts are joined, a circle has what its members have.
TEST_F(seat_circle, has_the_sum_of_its_members) {
  auto chance = seeded_rng{11};
  auto last = std::uint32_t{0};
  for (auto n = std::uint64_t{1}; n <= 500; ++n) {
    circles.held(order(n, 1 + chance.below(50), {1'000 + n}), time.now());
  }
  for (auto who = std::uint64_t{1}; who <= 50; ++who) {
    circles.share_device(account_id{who}, 1 + chance.below(5));
    circles.share_device(account_id{who}, 77);
  }
  last = circles.held(order(501, 1, {5'000}), time.now());
  EXPECT_EQ(last, 501U);
}

TEST_F(seat_circle, is_forgotten_after_a_day_or_when_there_are_too_many) {
  circles.held(order(1, 1, {101, 102}), time.now());
  time.advance(std::chrono::hours{24});
  EXPECT_EQ(circles.held(order(2, 1, {101}), time.now()), 1U);
  auto small = seat_circles{8};
  for (auto n = std::uint64_t{1}; n < 1'000; ++n) {
    EXPECT_LE(small.held(order(n, n % 3, {n}), time.now()), 8U);
  }
}

TEST(gathered_seats, make_a_circle_suspicious_and_a_family_not) {
  auto watch = sentry{{}, {1, 2}};
  auto const time = manual_clock{};
  auto const hold = [&](std::uint64_t order, std::uint64_t account, std::uint32_t seats) {
    watch.ordered({.account = account_id{account}, .device = 55, .network = 1},
                  time.now() + seconds{static_cast<std::int64_t>(order * order)});
    watch.held({.order = {.high = 0, .low = order},
                .account = account_id{account},
                .departure = kTrain,
                .seats = seats,
                .documents = {}},
               200, time.now());
  };
  for (auto n = std::uint64_t{1}; n <= 3; ++n) hold(n, n, 5);
  EXPECT_EQ(watch.judge(account_id{3}, time.now()).points, 0);
  for (auto n = std::uint64_t{4}; n <= 40; ++n) hold(n, n % 4 + 10, 5);
  EXPECT_EQ(watch.judge(account_id{10}, time.now()).why, risk_reason::seats_gathered);
  EXPECT_EQ(watch.judge(account_id{10}, time.now()).grade, risk_grade::challenged);
}

}  // namespace
}  // namespace chepiao::test
