// The pace against a simulated mail server, with an endless backlog.

#include "notify/outbox/send_pace.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <iterator>

#include <gtest/gtest.h>

namespace chepiao::outbound::send_pace_tests {
namespace {

using namespace std::chrono_literals;
using enum receipt::obstacle;

receipt taken() {
  return {.is = receipt::outcome::taken, .said = {}};
}
receipt put_off(receipt::obstacle because) {
  return {.is = receipt::outcome::try_again, .said = {}, .because = because};
}

class paced_mail : public testing::Test {
 protected:
  struct attempt {
    instant ends_at;
    std::uint64_t round = 0;
    receipt reply;
  };

  // Each attempt takes 80 ms.
  void run(seconds length, std::function<receipt()> const& reply) {
    accepted = refusals = 0;
    for (auto const end = now + length; now < end; now += 5ms) {
      for (; !in_flight.empty() && in_flight.front().ends_at <= now; in_flight.pop_front()) {
        auto const& ended = in_flight.front();
        ++(ended.reply.is == receipt::outcome::taken ? accepted : refusals);
        pace.record(ended.reply, ended.round, in_flight.size(), now);
      }
      while (!pace.is_paused(now) && pace.has_slot(in_flight.size(), false, now)) {
        in_flight.push_back({now + 80ms, pace.begin(now), reply()});
      }
    }
  }

  send_pace pace{64};
  instant now{1'800'000'000s};
  std::deque<attempt> in_flight;
  int accepted = 0;
  int refusals = 0;
};

TEST_F(paced_mail, uses_all_connections_although_some_emails_fail) {
  run(10s, [count = 0]() mutable { return ++count % 20 == 0 ? put_off(server) : taken(); });
  EXPECT_EQ(in_flight.size(), 64U);
  EXPECT_GT(accepted, 7000);
}

TEST_F(paced_mail, learns_a_rate_and_goes_on_when_it_is_lifted) {
  for (auto const limit : {3, 14, 200}) {
    auto times = std::deque<instant>{};
    run(300s, [&] {
      std::erase_if(times, [&](instant at) { return at <= now - 1s; });
      if (std::ssize(times) >= limit) return put_off(rate);
      times.push_back(now);
      return taken();
    });
    EXPECT_GT(accepted, 300 * limit * 6 / 10) << limit;
    EXPECT_LT(refusals, accepted / 10) << limit;
  }
}

TEST_F(paced_mail, learns_a_limit_of_connections) {
  run(600s, [&] {
    auto const open = std::ranges::count(in_flight, receipt::outcome::taken,
                                         [](attempt const& each) { return each.reply.is; });
    return open >= 3 ? put_off(connections) : taken();
  });
  EXPECT_GT(accepted, 600 * 35);
  EXPECT_LT(refusals, 30);
}

TEST_F(paced_mail, tries_once_a_minute_in_an_outage_and_recovers_within_one) {
  run(3600s, [] { return put_off(server); });
  EXPECT_LT(refusals, 100);
  run(62s, taken);
  EXPECT_EQ(in_flight.size(), 64U);
}

}  // namespace
}  // namespace chepiao::outbound::send_pace_tests
