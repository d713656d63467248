#include <atomic>
#include <future>
#include <memory>
#include <utility>

#include <gtest/gtest.h>

#include "rig.h"
#include "sales/command/catalog_impact.h"
#include "sales/live_catalog/catalog_snapshot.h"

namespace chepiao {
namespace {

constexpr auto kSoldDays = 6;

// The train arrives at its last stop a minute later for each version.
shared_catalog slower_train(test::small_world const& world, std::uint32_t version) {
  auto schedule = world.schedule;
  schedule.services[0].calls.back().arrives_s += static_cast<std::int32_t>(60 * version);
  auto out = std::make_shared<catalog_snapshot>();
  out->version = catalog_version{version};
  out->content = {.schedule = std::make_shared<timetable const>(std::move(schedule)),
                  .prices = std::make_shared<tariff const>(world.prices),
                  .rules = {}};
  out->limits = world.limits;
  return out;
}

void hold_on_each_day(pipeline& sales) {
  for (auto n = 0; n < kSoldDays; ++n) {
    auto hold = test::hold_of(static_cast<std::uint64_t>(n));
    hold.legs[0].departure.day = test::kToday + n;
    ASSERT_TRUE(test::submit(sales, test::keyed(hold.order.low, hold)).get());
  }
}

std::future<result<activation_result>> activating(pipeline& sales,
                                                  shared_catalog next,
                                                  std::function<void()> switch_readers = {}) {
  auto promise = std::promise<result<activation_result>>{};
  auto future = promise.get_future();
  auto const parent = catalog_version{std::to_underlying(next->version) - 1};
  sales.activate(
      {std::move(next), parent, {}}, std::move(switch_readers),
      [p = std::move(promise)](result<activation_result> r) mutable { p.set_value(std::move(r)); });
  return future;
}

TEST(activation, finishes_over_several_batches_before_the_next_request_and_before_a_stop) {
  auto things = test::durable_things{};
  auto running = test::life{things, {}, {.limits = {}, .batch_records_max = 2}};
  running.sales.start();
  hold_on_each_day(running.sales);

  auto has_switched = std::atomic<bool>{false};
  auto first = slower_train(*things.world, 1);
  auto const watched = std::weak_ptr{first};
  auto done = activating(running.sales, std::move(first), [&] { has_switched = true; });
  EXPECT_TRUE(test::find_order(running.sales, kSoldDays - 1).get()->routes.at(0).changed);
  EXPECT_TRUE(has_switched);
  EXPECT_EQ(done.get()->impact.totals.retimed, kSoldDays);

  done = activating(running.sales, slower_train(*things.world, 2));
  running.sales.stop();
  auto outcome = done.get();
  ASSERT_TRUE(outcome && outcome->is_active);
  EXPECT_FALSE(watched.expired());
  outcome->replaced.reset();
  EXPECT_TRUE(watched.expired());
}

TEST(activation, resumes_after_a_crash) {
  auto things = test::durable_things{};
  auto const next = slower_train(*things.world, 1);
  {
    auto const crash = [](std::uint64_t n) {
      return n == kSoldDays + 2 ? test::staged_log::fate::lost : test::staged_log::fate::durable;
    };
    auto dying = test::life{things, crash, {.limits = {}, .batch_records_max = 2}};
    dying.sales.on_fatal([](std::string const&) {});
    dying.sales.start();
    hold_on_each_day(dying.sales);
    EXPECT_EQ(activating(dying.sales, next).get().error().code, refusal_code::stopping);
  }
  auto ear = test::listening_ear{};
  auto again = test::life{things};
  ASSERT_EQ(again.sales.recovered().catalog, next->version);
  EXPECT_TRUE(again.sales.departures_without_route().empty());
  again.sales.use_catalog(next);
  again.sales.add_listener(ear, 0);
  again.sales.start();
  ear.wait_for_events<catalog_followed>(1);
  auto const heard = ear.heard();
  EXPECT_EQ(std::ranges::count_if(heard,
                                  [](record const& r) {
                                    return std::holds_alternative<order_affected>(r.events.back());
                                  }),
            kSoldDays);
}

}  // namespace
}  // namespace chepiao
