#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/agency/host/host_desk.h"

namespace chepiao::test {
namespace {

TEST(host_queues, list_a_delay_and_the_cancellation_after_it) {
  auto office = host_desk{};
  auto const type = [&](std::string const& text) {
    return office.type(host_desk::kWang, text).text;
  };
  auto const operate = [&](command_body command) {
    auto done = std::promise<bool>{};
    office.sales->submit_operation(std::move(command),
                                   [&](result<void> const& r) { done.set_value(r.has_value()); });
    return done.get_future().get();
  };
  office.pay_in(101, 100'000);
  for (auto const* const text : {"SI", "AV:BJPSHH/25NOV", "SD1O1", "NM1李四",
                                 "SSR FOID CR HK/PPE12345678/P1", "CT13800000000", "PAT:A"}) {
    type(text);
  }
  type("RT" + type("@").substr(0, 6));
  type("ETDZ:1");
  ASSERT_EQ(office.tickets_of_first_train(), 1U);
  auto const train = departure_id{service_id{0}, kToday + 3};

  ASSERT_TRUE(operate(delay_departure{train, {{.stop = {}, .delay = seconds{600}}}}));
  ASSERT_TRUE(operate(cancel_departure{train, {}}));
  office.pay_in(101, 1);  // the writer refunds before it takes the next command

  EXPECT_THAT(type("QT"), testing::HasSubstr("SC  0002"));
  EXPECT_THAT(type("QS:SC"), testing::HasSubstr("TRAIN DELAYED"));
  EXPECT_THAT(type("QN"), testing::HasSubstr("TRAIN CANCELLED, REFUNDED"));
}

}  // namespace
}  // namespace chepiao::test
