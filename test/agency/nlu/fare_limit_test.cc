#include <string>

#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "agency/nlu/proposal.h"
#include "platform/text/json_members.h"
#include "test/agency/nlu/demo_railway.h"

namespace chepiao::intents::test {
namespace {

std::string fare_limit_in(currency money, std::string const& limit) {
  auto around = air_only();
  around.money = money;
  auto const meaning = propose("KQ7F3M 出票, " + limit, around);
  if (meaning.proposals.empty()) return "ask";
  auto const parameters = boost::json::parse(meaning.proposals.front().parameters);
  return std::string{string_at(parameters.as_object(), "maxFare")};
}

TEST(a_fare_limit, is_read_only_in_the_currency_of_agency_money) {
  constexpr auto kEuro = currency{{'E', 'U', 'R'}};
  for (auto const* const limit : {"200欧元以内", "under €200", "max 200 euros"}) {
    EXPECT_EQ(fare_limit_in(kEuro, limit), "200") << limit;
    EXPECT_EQ(fare_limit_in(currency{}, limit), "ask") << limit;
  }
  for (auto const* const limit : {"200元以内", "under ¥200", "不超过200块"}) {
    EXPECT_EQ(fare_limit_in(currency{}, limit), "200") << limit;
    EXPECT_EQ(fare_limit_in(kEuro, limit), "ask") << limit;
  }
  EXPECT_EQ(fare_limit_in(kEuro, "200以内"), "200");
  EXPECT_EQ(fare_limit_in(currency{{'C', 'H', 'F'}}, "under 200 CHF"), "200");
}

}  // namespace
}  // namespace chepiao::intents::test
