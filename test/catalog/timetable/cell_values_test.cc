#include "catalog/feed/cell_values.h"

#include <gtest/gtest.h>

namespace chepiao::cell_values_test {
namespace {

template <typename Value>
std::string_view cause_of(cell_value<Value> const& value) {
  return value ? "" : value.error();
}

TEST(cell_values, dates) {
  for (auto const* text :
       {"2026-12-28", "2026/12/28", "2026.12.28", "20261228", "20261228.0", "2026年12月28日",
        "２０２６／１２／２８", "28.12.2026", "28/12/2026", "12/28/2026", "28-Dec-2026",
        "December 28, 2026", "2026/12/28 0:00", "2026-12-28T00:00:00", "12/28/2026 12:00:00 AM"}) {
    EXPECT_EQ(to_text(parse_date(text).value_or(service_day{})), "2026-12-28") << text;
  }
  EXPECT_EQ(to_text(parse_date("2027/1/2").value()), "2027-01-02");
  EXPECT_EQ(to_text(parse_date("02.01.2027").value()), "2027-01-02");
  EXPECT_EQ(to_text(parse_date("1/1/2027").value()), "2027-01-01");
}

TEST(cell_values, ambiguous_and_impossible_dates_have_a_cause) {
  EXPECT_TRUE(cause_of(parse_date("01/02/2026")).contains("day or the month first"));
  EXPECT_TRUE(cause_of(parse_date("28/12/26")).contains("four-digit year"));
  EXPECT_TRUE(cause_of(parse_date("46384")).contains("format the cell as a date"));
  for (auto const* text : {"", "2026-02-30", "2026-13-01", "2026-12", "2026-12-28 08:00",
                           "2026-12-28x", "1969-12-31", "20261301", "tomorrow"}) {
    EXPECT_FALSE(parse_date(text).has_value()) << text;
  }
}

TEST(cell_values, times) {
  auto const at = [](int hours, int minutes) { return (hours * 60 + minutes) * 60; };
  for (auto const* text : {"9:10", "09:10:00", "9:10:00 AM", "9:10am", "上午9:10", "上午 09:10:00",
                           "９：１０", "9时10分", "9:10:00.000", "1899-12-30 09:10:00"}) {
    EXPECT_EQ(parse_time(text).value_or(-1), at(9, 10)) << text;
  }
  EXPECT_EQ(parse_time("12:05 AM").value(), at(0, 5));
  EXPECT_EQ(parse_time("12:05 PM").value(), at(12, 5));
  EXPECT_EQ(parse_time("9:10:00\u202FPM").value(), at(21, 10));
  EXPECT_EQ(parse_time("下午3:05").value(), at(15, 5));
  EXPECT_EQ(parse_time("110:29:30").value(), at(110, 29) + 30);
  EXPECT_EQ(parse_time("1900/1/1 2:40").value(), at(26, 40));
  EXPECT_EQ(parse_time("1/2/1900 2:40:00 AM").value(), at(50, 40));
  for (auto const* text : {"", "9", "0910", "9.10", "9:60", "9:10:60", "9:", "9:1", "-99:00",
                           "13:05 AM", "1000:00", "9:10:00.5", "2026-12-28 09:10", "上午9:10 PM"}) {
    EXPECT_FALSE(parse_time(text).has_value()) << text;
  }
  EXPECT_TRUE(cause_of(parse_time("0.381944")).contains("format the cell as a time"));
}

TEST(cell_values, decimals) {
  for (auto const* text : {"1234.5", "1234,50", "1,234.50", "1.234,5", "1 234,5", "1\u00A0234,5",
                           "1'234.5", "+1.2345E+3", "１２３４．５"}) {
    EXPECT_EQ(parse_scaled(text, 2).value_or(0), 123'450) << text;
  }
  EXPECT_EQ(parse_decimal("-12,50").value(), (decimal_number{-1'250, 2}));
  EXPECT_EQ(parse_decimal("1,234,567").value(), (decimal_number{1'234'567, 0}));
  EXPECT_EQ(parse_decimal("0,125").value(), (decimal_number{125, 3}));
  EXPECT_EQ(parse_decimal("50.1").value().to_double(), 50.1);
  EXPECT_DOUBLE_EQ(parse_decimal("3.14159265358979323846264").value().to_double(),
                   3.141592653589793);
  EXPECT_TRUE(cause_of(parse_decimal("1,234")).contains("thousands or decimals"));
  EXPECT_EQ(parse_decimal("1,234", comma_use::decimal).value(), (decimal_number{1'234, 3}));
  EXPECT_TRUE(cause_of(parse_scaled("12.505", 2)).contains("too many decimals"));
  for (auto const* text :
       {"", ".", "-", "1,2,3", "12 km", "1e", "1e99", "nan", "--1", "99999999999999999999"}) {
    EXPECT_FALSE(parse_decimal(text).has_value()) << text;
  }
}

TEST(cell_values, whole_numbers) {
  for (auto const* text : {"7", "007", "7.0", "7,00", "７", "+7"}) {
    EXPECT_EQ(parse_whole(text).value_or(0), 7) << text;
  }
  EXPECT_EQ(parse_whole("-55,300").value(), -55'300);
  EXPECT_EQ(parse_whole("1,000.00").value(), 1'000);
  for (auto const* text : {"", "7.5", "1,000", "1.000", "55.300", "seven"}) {
    EXPECT_FALSE(parse_whole(text).has_value()) << text;
  }
}

TEST(cell_values, flags) {
  for (auto const* text : {"1", "1.0", "１", "TRUE", "Yes", "是"}) {
    EXPECT_TRUE(parse_flag(text).value()) << text;
  }
  for (auto const* text : {"0", "0,0", "False", "n", "否"}) {
    EXPECT_FALSE(parse_flag(text).value()) << text;
  }
  for (auto const* text : {"", "2", "0.5", "maybe"}) {
    EXPECT_FALSE(parse_flag(text).has_value()) << text;
  }
}

TEST(cell_values, lists_keep_every_item) {
  using items = std::vector<std::string>;
  EXPECT_EQ(split_list(" 1 2,3；４、5|\n6\u30007,"), (items{"1", "2", "3", "4", "5", "6", "7"}));
  EXPECT_EQ(split_list("Bad Ems / Ulm", "/"), (items{"Bad Ems", "Ulm"}));
}

}  // namespace
}  // namespace chepiao::cell_values_test
