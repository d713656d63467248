#include "platform/i18n/local_format.h"

#include <chrono>

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(local_format, money_has_its_symbol_and_the_decimals_of_iso_4217) {
  EXPECT_EQ(local_money(minor_units{155'300}, {}, language::zh), "¥1,553.00");
  EXPECT_EQ(local_money(minor_units{-5}, {{'E', 'U', 'R'}}, language::en), "-€0.05");
  EXPECT_EQ(local_money(minor_units{1'200}, {{'J', 'P', 'Y'}}, language::en), "¥1,200");
  EXPECT_EQ(local_money(minor_units{1'250}, {{'I', 'Q', 'D'}}, language::en), "IQD\u00a01.250");
}

TEST(local_format, a_time_has_its_local_date) {
  auto const at = instant{seconds{1'795'300'000}};
  EXPECT_EQ(local_time(at, std::chrono::hours{8}, language::zh), "2026年11月22日（周日）06:26");
  EXPECT_EQ(local_time(at, std::chrono::hours{-5}, language::en), "Sat 21 Nov 2026, 17:26");
}

TEST(local_format, follows_german_french_and_spanish_usage) {
  auto const at = instant{seconds{1'795'300'000}};
  auto const euro = currency{{'E', 'U', 'R'}};
  EXPECT_EQ(local_money(minor_units{155'300}, euro, language::de), "1.553,00\u00a0€");
  EXPECT_EQ(printed_money(minor_units{1'850}, euro, language::fr), "18,50 EUR");
  EXPECT_EQ(local_time(at, {}, language::de), "Sa., 21. Nov. 2026, 22:26");
  EXPECT_EQ(local_time(at, {}, language::fr), "sam. 21 nov. 2026, 22:26");
  EXPECT_EQ(numeric_time(at, {}, language::es), "21/11/2026 22:26");
}

TEST(local_format, a_duration_is_rounded_up_and_has_no_empty_part) {
  EXPECT_EQ(local_duration(seconds{61}, language::en), "2 min");
  EXPECT_EQ(local_duration(seconds{7'200}, language::en), "2 h");
  EXPECT_EQ(local_duration(seconds{7'500}, language::zh), "2小时5分钟");
}

}  // namespace
}  // namespace chepiao
