#include "platform/text/country_code.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

TEST(country_code, is_one_of_iso_3166) {
  EXPECT_EQ(parse_country("de"), "DE");
  EXPECT_EQ(parse_country("UK"), "GB");
  for (auto const* const other : {"", "D", "DEU", "EU", "XQ"}) {
    EXPECT_EQ(parse_country(other), std::nullopt) << other;
  }
}

TEST(country_code, follows_from_a_time_zone) {
  EXPECT_EQ(country_of_zone("Europe/Vienna"), "AT");
  EXPECT_EQ(country_of_zone("Asia/Urumqi"), "CN");
  EXPECT_EQ(country_of_zone("Asia/Calcutta"), "IN");
  for (auto const* const other : {"UTC", "Etc/GMT-1", "Mars/Olympus", ""}) {
    EXPECT_EQ(country_of_zone(other), std::nullopt) << other;
  }
}

TEST(country_code, is_read_from_the_end_of_an_address) {
  EXPECT_EQ(country_in_address("Kai 3, 4020 Linz, ÖSTERREICH"), "AT");
  EXPECT_EQ(country_in_address("2 rue Haute\n1204 Genève\nSuisse.\n"), "CH");
  for (auto const* const other :
       {"", "Kai 3, 4020 Linz", "France Road 2, Leeds", "1 Elm Street, Atlanta, Georgia"}) {
    EXPECT_EQ(country_in_address(other), std::nullopt) << other;
  }
}

TEST(country_code, has_a_main_language) {
  EXPECT_EQ(main_language_code("AT"), "de");
  EXPECT_EQ(main_language_code("MX"), "es");
  EXPECT_EQ(main_language_code("TW"), "zh");
}

}  // namespace
}  // namespace chepiao
