#include <future>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/agency/host/host_desk.h"

namespace chepiao::test {
namespace {

TEST(host_availability, lists_a_late_train_until_it_leaves) {
  auto office = host_desk{};
  auto const listed = [&] {
    office.type(host_desk::kWang, "SI");
    return office.type(host_desk::kWang, "AV:BJPSHH/25NOV").text;
  };
  auto const train = departure_id{service_id{0}, kToday + 3};
  auto const& run = *office.world.schedule.find(train.service);
  auto const number = run.numbers.front() + ' ';
  auto delayed = std::promise<bool>{};
  office.sales->submit_operation(delay_departure{train, {{.stop = {}, .delay = seconds{1800}}}},
                                 [&](result<void> const& r) { delayed.set_value(r.has_value()); });
  ASSERT_TRUE(delayed.get_future().get());

  auto const scheduled = office.world.schedule.departs_at(run, train.day, {});
  office.advance(std::chrono::ceil<seconds>(scheduled - office.time.now()) + seconds{1799});
  EXPECT_THAT(listed(), testing::HasSubstr(number));
  office.advance(seconds{1});
  EXPECT_THAT(listed(), testing::Not(testing::HasSubstr(number)));
}

}  // namespace
}  // namespace chepiao::test
