#include "catalog/timetable/zone_currency.h"

#include <fstream>
#include <map>
#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "platform/base/currency_digits.h"

namespace chepiao {
namespace {

TEST(zone_currency, is_that_of_the_country_for_zones_and_aliases) {
  auto const expected = std::map<std::string, std::string>{{"Asia/Shanghai", "CNY"},
                                                           {"Asia/Chongqing", "CNY"},
                                                           {"Asia/Harbin", "CNY"},
                                                           {"PRC", "CNY"},
                                                           {"Asia/Macau", "MOP"},
                                                           {"ROC", "TWD"},
                                                           {"Asia/Calcutta", "INR"},
                                                           {"Asia/Bangkok", "THB"},
                                                           {"Asia/Vientiane", "LAK"},
                                                           {"Japan", "JPY"},
                                                           {"Europe/London", "GBP"},
                                                           {"Europe/Madrid", "EUR"},
                                                           {"Europe/Oslo", "NOK"},
                                                           {"Europe/Kyiv", "UAH"},
                                                           {"Europe/Istanbul", "TRY"},
                                                           {"Europe/Zagreb", "EUR"},
                                                           {"Europe/Sofia", "EUR"},
                                                           {"CET", "EUR"},
                                                           {"Canada/Eastern", "CAD"},
                                                           {"America/Regina", "CAD"},
                                                           {"America/Ciudad_Juarez", "MXN"},
                                                           {"America/Los_Angeles", "USD"},
                                                           {"UTC", "USD"}};
  for (auto const& [zone, code] : expected) {
    EXPECT_EQ(currency_of_zone(zone).text(), code) << zone;
  }
}

TEST(zone_currency, is_one_current_currency_for_all_zones_of_a_country) {
  auto file = std::ifstream{"/usr/share/zoneinfo/zone.tab"};
  auto of_country = std::map<std::string, currency>{};
  for (auto line = std::string{}; std::getline(file, line);) {
    auto country = std::string{};
    auto coordinates = std::string{};
    auto zone = std::string{};
    std::istringstream{line} >> country >> coordinates >> zone;
    if (line.starts_with('#')) {
      continue;
    }
    auto const money = currency_of_zone(zone);
    EXPECT_TRUE(is_iso_currency(money)) << zone << ' ' << money.text();
    // ICU and tzdata disagree about the country of a few zones.
    if (country != "AQ" && country != "UA") {
      EXPECT_EQ(of_country.emplace(country, money).first->second.text(), money.text()) << zone;
    }
  }
  EXPECT_GT(of_country.size(), 200U);
}

}  // namespace
}  // namespace chepiao
