#pragma once

#include <chrono>
#include <condition_variable>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "platform/base/io.h"
#include "platform/journal/memory_log.h"
#include "retail/watch/watchman.h"
#include "test/support/manual_clock.h"
#include "test/support/small_world.h"
#include "test/support/temporary_folder.h"
#include "test/support/world_catalog.h"

namespace chepiao::test {

// G1 at 08:00 with two seats of second class and one of first, G2 at 10:00 with five of second, a
// yuan a kilometre, first class dearer; three days on sale, the newest from 09:00 on.
inline small_world watched_world() {
  auto world = small_world{};
  auto const stops = std::vector<std::string>{"Aton", "Bton", "Cton"};
  world.add({.number = "G1",
             .stops = stops,
             .classes = {{.code = "second", .seats = 2}, {.code = "first", .seats = 1}}});
  world.add({.number = "G2",
             .stops = stops,
             .classes = {{.code = "second", .seats = 5}},
             .departs_s = 10 * 3600});
  world.rates["first"] = 160'000;
  world.limits.presale_days = 3;
  world.limits.sale_times = std::vector<seconds>(3, seconds{9 * 3600});
  world.limits.unpaid_orders_per_account_max = 1;
  world.limits.documents = sale_limits::document_rule::any_journeys;
  world.finish();
  return world;
}

// A sale with somebody who watches it, on a clock that the test moves. The watchman works when the
// test says so.
class watched_sale : public testing::Test {
 protected:
  watched_sale() { open(); }
  ~watched_sale() override { close(); }

  void open() {
    log_ = std::make_unique<journal::memory_log>(disk_);
    auto options = pipeline_options{};
    options.limits = world.limits;
    options.patience = std::chrono::hours{1};  // a slow machine turns nobody away
    sales = std::make_unique<pipeline>(
        pipeline::parts{.schedule = {std::shared_ptr<void>{}, &world.schedule},
                        .prices = {std::shared_ptr<void>{}, &world.prices},
                        .log = *log_,
                        .time = time,
                        .files = files_,
                        .snapshot_folder = (folder_.path() / "snapshots").string(),
                        .quotas = quotas},
        options);
    records = std::make_unique<watch_records>(folder_.path());
    catalog.emplace(catalog_of(world, quotas));
    watch = std::make_unique<watchman>(watchman::parts{
        .catalog = *catalog,
        .sales = *sales,
        .records = *records,
        .time = time,
        .tell =
            [this](timetable const&, watch_find const& what) {
              if (has_post) {
                letters.push_back(what);
              }
              return has_post;
            },
        .notify_failure =
            [this](timetable const&, watch_failure const& what) {
              if (has_post) {
                failures.push_back(what.why);
              }
              return has_post;
            },
        .read_orders =
            [this](account_id account, std::uint64_t, milliseconds) {
              return is_store_behind ? std::nullopt : std::optional{orders_of(account)};
            }});
    watch->on_work([this] { ring(); });
    sales->add_listener(*watch, 0);
    sales->start();
    watch->begin([this](account_id, watch_id) { return known; });
  }
  void close() {
    sales->stop();
    watch.reset();
    records.reset();
    sales.reset();
    log_.reset();
  }

  // Second class from Aton to Cton tomorrow, for one.
  static watch_wish wish(std::uint64_t person = 1) {
    return {.days = {kToday + 1},
            .ways = {{.from = "Aton", .to = "Cton"}},
            .classes = {"second"},
            .services = {},
            .not_services = {},
            .passengers = {somebody(person)}};
  }
  static passenger_ref somebody(std::uint64_t n) {
    return {passenger_id{n}, document_hash{n}, passenger_type::adult};
  }
  watch_id add(std::uint64_t account, watch_wish what) {
    time.advance(milliseconds{1});
    auto const job = watch->add(account_id{account}, watch_id{1'000 + account}, std::move(what));
    EXPECT_TRUE(job) << row_of(job.error().code).wire_code;
    return job ? job->id : watch_id{};
  }

  // Somebody who does not watch buys; the order, nothing when refused.
  std::optional<order_id> buy(std::uint64_t account,
                              std::uint32_t service,
                              std::size_t people,
                              std::string const& place_class = "second") {
    auto order = hold_seats{.order = {7, kOthers + ++bought_},
                            .account = account_id{account},
                            .legs = {{.departure = {service_id{service}, kToday + 1},
                                      .from = stop_index{0},
                                      .to = stop_index{2},
                                      .place_class = world.class_called(place_class),
                                      .seats = {}}},
                            .passengers = {}};
    for (auto i = std::size_t{0}; i < people; ++i) {
      order.passengers.push_back(somebody(100 * account + i));
    }
    auto const made = ask(bought_, std::move(order));
    return made ? std::optional{made->order.order} : std::nullopt;
  }
  // One seat by its name, on a part of the way.
  order_id buy_seat(std::uint64_t account,
                    std::uint32_t service,
                    std::uint16_t from,
                    std::uint16_t to,
                    std::string const& label) {
    auto const order = order_id{7, kOthers + ++bought_};
    EXPECT_TRUE(ask(bought_, hold_seats{.order = order,
                                        .account = account_id{account},
                                        .legs = {{.departure = {service_id{service}, kToday + 1},
                                                  .from = stop_index{from},
                                                  .to = stop_index{to},
                                                  .place_class = world.class_called("second"),
                                                  .seats = {{"01", label}}}},
                                        .passengers = {somebody(100 * account)}}));
    return order;
  }
  void pay(order_id order, std::uint64_t account) {
    EXPECT_TRUE(ask(++bought_, pay_order{order, account_id{account}}));
  }
  void give_back(order_id order, std::uint64_t account) {
    EXPECT_TRUE(ask(++bought_, cancel_order{order, account_id{account}}));
  }

  // Lets the watchman work until this holds; false after ten seconds.
  template <typename Predicate>
  bool works_until(Predicate holds) {
    for (;;) {
      watch->work();
      if (holds()) {
        return true;
      }
      auto lock = std::unique_lock{mutex_};
      if (!bell_.wait_for(lock, seconds{10}, [&] { return has_rung_; })) {
        return false;
      }
      has_rung_ = false;
    }
  }
  // Until all that happened was looked at and answered.
  void works() {
    auto const rounds = watch->watching() + 2;
    for (auto i = std::size_t{0}; i < rounds; ++i) {
      watch->work();
      ask_nothing();
    }
    watch->work();
  }
  watch_job job(std::uint64_t account) const { return watch->jobs_of(account_id{account}).at(0); }
  bool is_ordered(std::uint64_t account) const {
    return job(account).state == watch_state::ordered;
  }
  order_view order_of(std::uint64_t account) {
    auto promise = std::promise<result<order_view>>{};
    sales->find_order(job(account).order.value(), account_id{account},
                      [&](result<order_view> r) { promise.set_value(std::move(r)); });
    return promise.get_future().get().value();
  }

  // Those of `listed` that are the account's.
  std::vector<order_view> orders_of(account_id account) {
    auto out = std::vector<order_view>{};
    for (auto const id : listed) {
      auto promise = std::promise<result<order_view>>{};
      sales->find_order(id, account,
                        [&](result<order_view> r) { promise.set_value(std::move(r)); });
      if (auto found = promise.get_future().get()) out.push_back(*std::move(found));
    }
    return out;
  }

  result<reply> ask(std::uint64_t key, command_body body) {
    auto identity = command_identity{};
    identity.id.value[0] = static_cast<std::byte>(key);
    identity.id.value[1] = std::byte{1};
    identity.digest = identity.id.value;
    auto promise = std::promise<result<reply>>{};
    sales->submit({.identity = identity, .body = std::move(body)},
                  [&](result<reply> r) { promise.set_value(std::move(r)); });
    return promise.get_future().get();
  }

  small_world world = watched_world();
  manual_clock time;
  std::shared_ptr<quota_policies const> quotas;
  std::unique_ptr<pipeline> sales;
  std::unique_ptr<watch_records> records;
  std::optional<live_catalog> catalog;
  std::unique_ptr<watchman> watch;
  std::vector<watch_find> letters;
  std::vector<refusal_id> failures;
  std::vector<order_id> listed;  // the orders that jobs can read
  bool is_store_behind = false;
  bool has_post = true;       // else nothing can be written down
  watchman::found_out known;  // of each job, when the watchman starts

 private:
  void ring() {
    {
      auto const lock = std::lock_guard{mutex_};
      has_rung_ = true;
    }
    bell_.notify_one();
  }
  // Who is answered now asked after everybody before.
  void ask_nothing() {
    auto promise = std::promise<void>{};
    sales->find_order({1, 1}, account_id{1}, [&](auto const&) { promise.set_value(); });
    promise.get_future().get();
  }

  std::shared_ptr<journal::memory_disk> disk_ = std::make_shared<journal::memory_disk>();
  temporary_folder folder_;
  system_io files_;
  std::unique_ptr<journal::memory_log> log_;
  // An order's id says whose job made it: those of others are far from the jobs' numbers.
  static constexpr auto kOthers = std::uint64_t{1'000'000};
  std::uint64_t bought_ = 0;
  std::mutex mutex_;
  std::condition_variable bell_;
  bool has_rung_ = false;
};

}  // namespace chepiao::test
