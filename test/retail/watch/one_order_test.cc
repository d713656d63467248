#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sales/verify/audit.h"
#include "test/retail/watch/watch_nodes.h"
#include "test/support/seeded_rng.h"

// Each passenger gets one order, whatever happens: programs die, requests and notes are lost,
// two nodes have the same jobs, and the engine forgets keys. Everything follows from the seed.

namespace chepiao::test {
namespace {

constexpr auto kSeeds = std::uint64_t{200};
constexpr auto kSteps = 30;
constexpr auto kJobsMax = std::size_t{6};
constexpr auto kTravelDay = kToday + 9;  // later than any run lasts
constexpr auto kKeysForgotten = std::chrono::hours{25};
constexpr auto kDaysLostMax = 6;

// Three seats a day. Nothing but the watchman keeps anybody from ordering twice.
std::shared_ptr<small_world const> wanted_train() {
  auto world = std::make_shared<small_world>();
  world->add({.number = "G1",
              .stops = {"Aton", "Bton", "Cton"},
              .classes = {{.code = "second", .seats = 3}}});
  world->finish();
  world->limits.unpaid_orders_per_account_max = 100;
  world->limits.cancellations_per_day_max = 0;
  world->limits.documents = sale_limits::document_rule::any_journeys;
  return world;
}

passenger_ref somebody(std::uint64_t n) {
  return {passenger_id{n}, document_hash{n}, passenger_type::adult};
}

watch_wish wish_for(std::uint64_t person) {
  return {.days = {kTravelDay},
          .ways = {{.from = "Aton", .to = "Cton"}},
          .classes = {"second"},
          .services = {},
          .not_services = {},
          .passengers = {somebody(person)}};
}

hold_seats purchase(std::uint64_t n, service_day day, std::size_t people) {
  auto out = hold_seats{.order = {7, n},
                        .account = account_id{1'000 + n},
                        .legs = {{.departure = {service_id{0}, day},
                                  .from = stop_index{0},
                                  .to = stop_index{2},
                                  .place_class = place_class_id{0},
                                  .seats = {}}},
                        .passengers = {}};
  for (auto i = std::size_t{0}; i < people; ++i) {
    out.passengers.push_back(somebody(10'000 + 10 * n + i));
  }
  return out;
}

// What all runs met together: a simulation in which little happens shows little.
struct tally {
  std::uint64_t orders = 0;
  std::uint64_t crashes = 0;         // of everything
  std::uint64_t rows_lost = 0;       // decided, and gone with a crash
  std::uint64_t nodes_died = 0;      // alone
  std::uint64_t days_forgotten = 0;  // after which no key of before is known
  std::uint64_t waited = 0;          // orders on the waitlist
  std::uint64_t granted = 0;         // that got their seats there
  std::uint64_t instead = 0;         // that made room for an order
  std::uint64_t partial = 0;         // passengers who were ordered for apart from their party
};

class eventful_run {
 public:
  eventful_run(std::uint64_t seed, tally& met) : dice_{seed}, sale_{wanted_train()}, met_{met} {}

  void live() {
    for (auto i = 0; i < kSteps; ++i) {
      step();
    }
    come_to_rest();
  }
  void check() {
    for (auto const& job : jobs_) {
      for (auto i = std::size_t{0}; i < job.wish.passengers.size(); ++i) {
        check_passenger(job, i);
      }
    }
    auto log = journal::memory_log{sale_.journal()};
    auto const report = audit(log);
    EXPECT_TRUE(report.clean()) << report.findings.at(0).code << ' '
                                << report.findings.at(0).detail;
    met_.orders += jobs_.size();
    met_.waited += sale_.waiting().size();
    met_.granted += sale_.granted().size();
    met_.instead += sale_.made_instead();
  }

 private:
  void check_passenger(watch_job const& job, std::size_t position) {
    SCOPED_TRACE("passenger " + std::to_string(position) + " of " + to_text(job.id));
    auto own = std::vector<order_id>{};
    auto const add = [&](auto const& each) {
      auto const who = job.wish.passengers[position].passenger;
      if (std::ranges::count(each.tickets, who, &held_ticket::passenger) > 0) {
        own.push_back(each.order);
        met_.partial += each.tickets.size() < job.wish.passengers.size() ? 1 : 0;
      }
    };
    std::ranges::for_each(sale_.orders(), add);
    std::ranges::for_each(sale_.granted(), add);
    ASSERT_EQ(own.size(), 1U);
    for (auto n = std::size_t{0}; n < watch_nodes::kNodes; ++n) {
      auto const kept = sale_.node(n).records().find(job.id).value();
      EXPECT_EQ(kept.state, watch_state::ordered) << "node " << n;
      EXPECT_EQ(kept.progress.party.at(position).order, own.front()) << "node " << n;
    }
  }

  bool chance(std::uint64_t one_in) { return dice_.below(one_in) == 0; }

  void step() {
    switch (dice_.below(14)) {
      case 0:
      case 1:
        return somebody_wants_a_seat();
      case 2:
      case 3:
        return somebody_buys();
      case 4:
        return somebody_gives_back();
      case 5:
        return an_owner_decides();
      case 6:
      case 7:
        return sale_.pass(some_time());
      case 8:
      case 9:
        return a_node_dies_or_comes_back();
      case 10:
        return everything_dies();
      default:
        return nodes_work();
    }
  }

  void somebody_wants_a_seat() {
    if (jobs_.size() == kJobsMax) {
      return;
    }
    auto const n = jobs_.size() + 1;
    auto wish = wish_for(10 * n);
    if (chance(2)) {
      wish.days.push_back(kTravelDay + 1);
    }
    if (chance(3)) {
      wish.ways = {chance(2) ? watched_way{"Aton", "Bton"} : watched_way{"Bton", "Cton"}};
    }
    if (chance(4)) {
      wish.passengers.push_back(somebody(10 * n + 1));
      wish.fewest = 1;
    }
    wish.waitlist = !chance(4);
    jobs_.push_back(
        {.id = watch_id{1'000'000 + n}, .account = account_id{1 + n / 2}, .wish = wish});
    EXPECT_TRUE(sale_.add(jobs_.back().account, jobs_.back().id, wish));
  }
  void somebody_buys() {
    ++bought_;
    static_cast<void>(sale_.ask(
        purchase(bought_, kTravelDay + static_cast<int>(dice_.below(2)), 1 + dice_.below(3))));
  }
  void somebody_gives_back() {
    if (bought_ > 0) {
      auto const n = 1 + dice_.below(bought_);
      static_cast<void>(sale_.ask(cancel_order{{7, n}, account_id{1'000 + n}}));
    }
  }
  // One pays; the others have second thoughts, which is no reason to buy again.
  void an_owner_decides() {
    for (auto const& waits : sale_.waiting()) {
      if (!paid_ && chance(2)) {
        paid_ = sale_.ask(pay_order{waits.order, waits.account}).has_value();
      }
    }
    for (auto const& made : sale_.orders()) {
      if (std::to_underlying(made.account) < 1'000 && chance(2)) {
        if (paid_) {
          static_cast<void>(sale_.ask(cancel_order{made.order, made.account}));
        } else {
          paid_ = sale_.ask(pay_order{made.order, made.account}).has_value();
        }
        return;
      }
    }
  }

  milliseconds some_time() {
    if (days_lost_ < kDaysLostMax && chance(4)) {
      ++days_lost_;
      ++met_.days_forgotten;
      return kKeysForgotten;
    }
    return chance(2) ? seconds{31} : seconds{11 * 60};  // a rest is over; a hold is
  }

  // Woken for nothing, too, and while answers are under way.
  void nodes_work() {
    auto turns = std::vector<std::size_t>(1 + dice_.below(4));
    for (auto& each : turns) {
      each = dice_.below(watch_nodes::kNodes);
    }
    sale_.work(turns);
  }
  // It dies before its last work was written down, or after; in any case there may be answers that
  // it never looked at.
  void may_lose_its_notes(watch_node& node) {
    if (node.lives() && chance(2)) {
      node.stop_writing();
    }
  }
  void a_node_dies_or_comes_back() {
    auto const n = dice_.below(watch_nodes::kNodes);
    auto& node = sale_.node(n);
    if (!node.lives()) {
      return sale_.start(n);
    }
    may_lose_its_notes(node);
    nodes_work();
    node.die();
    ++met_.nodes_died;
  }
  void everything_dies() {
    for (auto n = std::size_t{0}; n < watch_nodes::kNodes; ++n) {
      may_lose_its_notes(sale_.node(n));
    }
    nodes_work();
    auto const lost = dice_.below(sale_.untold() + 1);
    sale_.crash(lost, some_time());
    ++met_.crashes;
    met_.rows_lost += lost;
  }

  // Whoever has not paid loses the seats, so there is one for everybody in the end.
  void come_to_rest() {
    sale_.start_all();
    for (auto i = std::size_t{0}; i < 10 * kJobsMax && sale_.is_anybody_watching(); ++i) {
      sale_.pass(seconds{11 * 60});
      sale_.work_all();
    }
  }

  seeded_rng dice_;
  watch_nodes sale_;
  tally& met_;
  std::vector<watch_job> jobs_;
  std::uint64_t bought_ = 0;
  int days_lost_ = 0;
  bool paid_ = false;
};

class one_order : public testing::Test {
 protected:
  // Thousands of small commits: in memory, where the machine has a folder there.
  static void SetUpTestSuite() {
    if (std::filesystem::is_directory("/dev/shm")) {
      ::setenv("TMPDIR", "/dev/shm", 0);
    }
  }
};

TEST_F(one_order, for_each_job_whatever_happens) {
  auto met = tally{};
  for (auto seed = std::uint64_t{1}; seed <= kSeeds && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    auto run = eventful_run{seed, met};
    run.live();
    run.check();
  }
  if (HasFailure()) {
    return;  // the rest was left out
  }
  EXPECT_GT(met.orders, kSeeds);
  EXPECT_GT(met.crashes, kSeeds);
  EXPECT_GT(met.rows_lost, kSeeds / 10);
  EXPECT_GT(met.nodes_died, kSeeds);
  EXPECT_GT(met.days_forgotten, kSeeds);
  EXPECT_GT(met.waited, kSeeds / 10);
  EXPECT_GT(met.granted, kSeeds / 50);
  EXPECT_GT(met.instead, kSeeds / 20);
  EXPECT_GT(met.partial, kSeeds / 20);
}

TEST_F(one_order, though_another_node_bought_it_a_day_ago) {
  auto sale = watch_nodes{wanted_train()};
  ASSERT_TRUE(sale.ask(purchase(1, kTravelDay, 2)));
  ASSERT_TRUE(sale.add(account_id{1}, watch_id{1'000'000}, wish_for(1)));
  sale.work({0});  // the last seat
  sale.work({0, 1});
  sale.pass(kKeysForgotten);  // nobody paid: there are seats again
  sale.work_all();
  EXPECT_EQ(sale.orders().size(), 2U);
  EXPECT_EQ(sale.node(1).watch().watching(), 0U);
}

TEST_F(one_order, for_a_group_though_two_nodes_ask_for_different_jobs_of_it) {
  auto sale = watch_nodes{wanted_train()};
  auto wish = wish_for(1);
  wish.group = "visit";
  ASSERT_TRUE(sale.add(account_id{1}, watch_id{1'000'000}, wish));
  wish.passengers = {somebody(2)};
  ASSERT_TRUE(sale.add(account_id{1}, watch_id{1'000'001}, wish));
  ASSERT_TRUE(sale.node(1).watch().stop(account_id{1}, watch_id{1'000'000}));
  sale.work({0, 1});  // the first job, and the second
  sale.work({0, 1});
  EXPECT_EQ(sale.orders().size(), 1U);
  EXPECT_FALSE(sale.is_anybody_watching());
  for (auto n = std::size_t{0}; n < watch_nodes::kNodes; ++n) {
    auto const second = sale.node(n).records().find(watch_id{1'000'001}).value();
    EXPECT_EQ(second.news.back().what, watch_news::step::superseded) << "node " << n;
  }
}

}  // namespace
}  // namespace chepiao::test
