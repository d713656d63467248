#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <iostream>
#include <map>
#include <numbers>
#include <set>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "identity/abuse/sentry.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"

// Two hours of a sale, in no time: thousands of people, and programs of several kinds among them.

namespace chepiao::test {
namespace {

using std::chrono::hours;

constexpr auto kSeats = std::uint32_t{600};
constexpr auto kTrains = std::uint64_t{200};

class sale_day {
 public:
  sale_day() = default;

  // People take their time, each their own, and never twice the same.
  milliseconds around(milliseconds usual) {
    auto const even = [&] {
      return (static_cast<double>(chance.below(1'000'000)) + 1) / 1'000'001;
    };
    auto const normal = std::sqrt(-2 * std::log(even())) * std::cos(2 * std::numbers::pi * even());
    return milliseconds{
        static_cast<std::int64_t>(static_cast<double>(usual.count()) * std::exp(0.7 * normal))};
  }

  void at(milliseconds when, std::function<void()> what) { plan.emplace(when, std::move(what)); }

  void look(asker const& who) {
    limited.insert(watch.count(who, errand::browse, time.now()) ? who.account : std::nullopt);
    watch.looked(*who.account, time.now());
  }

  void order(asker const& who, std::uint32_t seats, bool is_paid, seconds held_for = seconds{90}) {
    auto const id = order_id{.high = 1, .low = ++orders};
    limited.insert(watch.count(who, errand::hold, time.now()) ? who.account : std::nullopt);
    watch.ordered(who, time.now());
    auto& worst = grades[*who.account];
    worst = std::max(worst, watch.judge(*who.account, time.now()).grade);
    auto const train = who.network == kFarm ? 1 : chance.below(kTrains);
    watch.held({.order = id,
                .account = *who.account,
                .departure = {.service = service_id{static_cast<std::uint32_t>(train)}, .day = {}},
                .seats = seats,
                .documents = {document_hash{std::to_underlying(*who.account) / 3 + 1'000'000}}},
               kSeats, time.now());
    at(time.now() - start + around(held_for), [this, id, is_paid] {
      is_paid ? watch.paid(id, time.now()) : watch.returned(id, time.now());
    });
  }

  // Signs in, looks at some trains, each page asks several things, buys, sometimes thinks better of
  // it, sometimes comes again. Three share a computer, and a document.
  void add_person(std::uint64_t number) {
    auto const who = asker{.account = account_id{number},
                           .device = number / 3 + 5'000'000,
                           .network = number % 2 == 0 ? 1 : number};  // half sit in one company
    auto when = milliseconds{static_cast<std::int64_t>(chance.below(5'400'000))};
    if (chance.below(10) == 0) at(when, [=, this] { watch.signed_up(*who.account, time.now()); });
    at(when, [=, this] { watch.signed_in(*who.account, time.now()); });
    for (auto visits = 1 + chance.below(3); visits > 0; --visits) {
      // Every tenth had chosen before they signed in.
      for (auto looks = chance.below(10) == 0 ? 0 : 1 + chance.below(12); looks > 0; --looks) {
        when += around(seconds{9});
        for (auto part = 0; part < 3; ++part) {
          at(when + milliseconds{15 * part}, [=, this] { look(who); });
        }
      }
      when += std::max(around(seconds{12}), milliseconds{900});
      auto const seats = static_cast<std::uint32_t>(1 + chance.below(4));
      at(when, [=, this, paid = chance.below(100) < 85] { order(who, seats, paid); });
      when += around(seconds{600});
    }
  }

  // Signs in, asks and orders within a blink.
  void add_instant(std::uint64_t number) {
    auto const who = asker{.account = account_id{number}, .device = 0, .network = number};
    for (auto i = 0; i < 20; ++i) {
      auto const when = around(seconds{60}) + i * seconds{90};
      at(when, [=, this] { watch.signed_in(*who.account, time.now()); });
      at(when + milliseconds{40}, [=, this] { look(who); });
      at(when + milliseconds{90}, [=, this] { order(who, 5, true); });
    }
  }

  // Looks every second until there is something, and takes its time then.
  void add_patient(std::uint64_t number) {
    auto const who = asker{.account = account_id{number}, .device = number, .network = number};
    for (auto i = 0; i < 600; ++i) {
      auto const jitter = milliseconds{static_cast<std::int64_t>(chance.below(8))};
      at(seconds{i} + jitter, [=, this] { look(who); });
      if (i % 60 == 59) at(seconds{i} + milliseconds{800}, [=, this] { order(who, 5, true); });
    }
  }

  // Twenty accounts on one computer that keep a train full and pay for nothing, as slowly as
  // people.
  void add_hoarder(std::uint64_t number) {
    auto const who = asker{.account = account_id{number}, .device = 99, .network = kFarm};
    for (auto i = 0; i < 12; ++i) {
      auto const when = i * seconds{600} + around(seconds{60});
      at(when, [=, this] { look(who); });
      at(when + seconds{10}, [=, this] { order(who, 5, false, seconds{540}); });
    }
  }

  void play() {
    while (!plan.empty()) {
      auto next = plan.extract(plan.begin());
      time.set(start + next.key());
      next.mapped()();
    }
  }

  // In hundredths of a percent of those numbers, who was treated at least so.
  std::uint64_t share(std::uint64_t first, std::uint64_t count, risk_grade least) const {
    auto found = std::uint64_t{0};
    for (auto n = first; n < first + count; ++n) {
      found += grades.at(account_id{n}) >= least || limited.contains(account_id{n}) ? 1 : 0;
    }
    return found * 10'000 / count;
  }

  static constexpr auto kFarm = std::uint64_t{424'242};

  seeded_rng chance{20'261'217};
  manual_clock time;
  instant start = time.now();
  sentry watch{{}, {1, 2}};
  std::multimap<milliseconds, std::function<void()>> plan;
  std::map<account_id, risk_grade> grades;
  std::set<std::optional<account_id>> limited;
  std::uint64_t orders = 0;
};

TEST(people_and_programs, are_told_apart) {
  constexpr auto kPeople = std::uint64_t{10'000};
  constexpr auto kEach = std::uint64_t{100};
  auto day = sale_day{};
  for (auto n = std::uint64_t{1}; n <= kPeople; ++n) day.add_person(n);
  for (auto n = std::uint64_t{0}; n < kEach; ++n) {
    day.add_instant(20'000 + n);
    day.add_patient(30'000 + n);
  }
  for (auto n = std::uint64_t{0}; n < 20; ++n) day.add_hoarder(40'000 + n);
  day.play();

  auto const people = day.share(1, kPeople, risk_grade::challenged);
  auto const slowed = day.share(1, kPeople, risk_grade::delayed);
  auto const instant = day.share(20'000, kEach, risk_grade::delayed);
  auto const patient = day.share(30'000, kEach, risk_grade::challenged);
  auto const hoarders = day.share(40'000, 20, risk_grade::delayed);
  auto const percent = [](std::uint64_t hundredths) {
    return fmt::format("{}.{:02} %", hundredths / 100, hundredths % 100);
  };
  std::cout << "of 10,000 people " << percent(people) << " challenged, " << percent(slowed)
            << " slowed; of the programs: instant " << percent(instant) << " slowed, patient "
            << percent(patient) << " challenged, hoarders " << percent(hoarders) << " slowed\n";
  EXPECT_LE(people, 100U);
  EXPECT_LE(slowed, 10U);
  EXPECT_GE(instant, 9'500U);
  EXPECT_GE(patient, 9'500U);
  EXPECT_GE(hoarders, 9'500U);
}

}  // namespace
}  // namespace chepiao::test
