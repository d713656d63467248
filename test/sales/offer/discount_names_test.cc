#include <set>
#include <string>

#include <gtest/gtest.h>

#include "platform/base/enum_table.h"
#include "sales/journeys/offer_text.h"

namespace chepiao::test::discount_names_tests {
namespace {

TEST(discounts, each_have_a_name_of_their_own) {
  auto all = std::set<std::string>{};
  for (auto const kind : kEnumValues<discount_kind>) {
    all.insert(offer_text{language::en}.discount(kind));
  }
  EXPECT_EQ(all.size(), kDiscountCodes.size());
}

}  // namespace
}  // namespace chepiao::test::discount_names_tests
