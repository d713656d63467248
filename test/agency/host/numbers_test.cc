#include <gtest/gtest.h>

#include <set>
#include <string>

#include "agency/dispatch/ids.h"

#include "agency/host/numbers.h"

namespace chepiao::host {
namespace {

digest256 some_key() {
  auto key = digest256{};
  key[0] = std::byte{7};
  return key;
}

TEST(number_shuffle, is_a_permutation_of_every_small_range) {
  for (auto const size : {2U, 3U, 10U, 64U, 100U, 1'000U}) {
    auto const shuffle = number_shuffle{some_key(), size};
    auto seen = std::set<std::uint64_t>{};
    for (auto n = std::uint64_t{0}; n < size; ++n) {
      auto const other = shuffle.forth(n);
      EXPECT_LT(other, size);
      EXPECT_EQ(shuffle.back(other), n);
      seen.insert(other);
    }
    EXPECT_EQ(seen.size(), size);
  }
}

TEST(numbers, make_codes_that_lead_back) {
  auto const names = numbers{some_key()};
  for (auto number = std::int64_t{1}; number < 2'000; ++number) {
    auto const code = names.pnr_code(number);
    EXPECT_EQ(code.size(), 6U);
    EXPECT_TRUE(agency::locator::parse_rail(code)) << code;
    EXPECT_EQ(code.find_first_of("IO01"), std::string::npos);
    EXPECT_EQ(names.pnr_in(code), number);
  }
  EXPECT_EQ(names.pnr_in(names.pnr_code(numbers::kPnrsMax)), numbers::kPnrsMax);
}

TEST(numbers, do_not_count_visibly) {
  auto const names = numbers{some_key()};
  auto beginnings = std::set<std::string>{};
  for (auto number = std::int64_t{1}; number <= 100; ++number) {
    beginnings.insert(names.pnr_code(number).substr(0, 3));
  }
  EXPECT_GT(beginnings.size(), 90U);
}

TEST(numbers, refuse_what_is_no_code) {
  auto const names = numbers{some_key()};
  for (auto const* text : {"", "KQ7F3", "KQ7F3MM", "2Q7F3M", "KQ7F3O", "KQ7F31", "kq7f3m",
                           "K\xE4\xB8\xAD"
                           "AB"}) {
    EXPECT_FALSE(names.pnr_in(text)) << text;
  }
}

TEST(numbers, give_every_ticket_one_that_leads_back) {
  auto const names = numbers{some_key()};
  for (auto const& each : {numbered_ticket{1, 0}, numbered_ticket{1, 63}, numbered_ticket{77, 5},
                           numbered_ticket{77, 64}, numbered_ticket{77, 1000},
                           numbered_ticket{numbers::kPnrsMax, 63}}) {
    auto const text = names.ticket_number(each);
    EXPECT_EQ(text.size(), 14U);
    EXPECT_EQ(names.ticket_in(text), each);
    EXPECT_EQ(names.ticket_in(text.substr(0, 3) + text.substr(4)), each);
  }
  EXPECT_FALSE(names.ticket_in("999-0000000001"));
  EXPECT_FALSE(names.ticket_in("861-000000001"));
  EXPECT_FALSE(names.ticket_in("861-00000000x1"));
}

}  // namespace
}  // namespace chepiao::host
